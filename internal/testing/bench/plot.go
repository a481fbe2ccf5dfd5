package main

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// The plot's layout, in pixels.
const (
	panelWidth, panelHeight = 230, 220
	axisWidth, axisHeight   = 150, 150
	marginLeft, marginTop   = 72, 60
)

// lineStyles differ in dashes too, because the lines of bare and wrapped often coincide.
var lineStyles = map[string]string{
	bare:    `stroke="#888" stroke-width="4"`,
	wrapped: `stroke="#0072b2" stroke-width="2"`,
	native:  `stroke="#d55e00" stroke-width="2" stroke-dasharray="5 3"`,
}

// axis is a logarithmic scale between two powers of ten.
type axis struct {
	low, high, length float64
	metric            func(result) float64
}

func newAxis(all results, length float64, metric func(result) float64) axis {
	a := axis{math.Inf(1), math.Inf(-1), length, metric}
	for _, r := range all {
		const rounding = 1e-9
		power := math.Log10(metric(r))
		a.low, a.high = min(a.low, math.Floor(power+rounding)), max(a.high, math.Ceil(power-rounding))
	}
	a.high = max(a.high, a.low+1)
	return a
}

func (a axis) offset(power float64) float64 { return (power - a.low) / (a.high - a.low) * a.length }
func (a axis) position(r result) float64    { return a.offset(math.Log10(a.metric(r))) }

func tickLabel(power float64) string {
	if power < 0 {
		return fmt.Sprint(math.Pow(10, power))
	}
	return number(math.Pow(10, power))
}

// plot draws CPU time and calls against size as SVG, with a column for each step up to the drill.
func (all results) plot() string {
	columns := allSteps[:4]
	shown := slices.DeleteFunc(slices.Clone(all), func(r result) bool {
		return r.Workload != modules || r.Error != "" || r.cpu() == 0 || r.calls() == 0 ||
			!slices.ContainsFunc(columns, func(s step) bool { return s.name == r.Step })
	})
	slices.SortFunc(shown, func(a, b result) int { return a.Size - b.Size })
	var b strings.Builder
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="11" text-anchor="middle">
<rect width="100%%" height="100%%" fill="white"/>
`, len(columns)*panelWidth+20, 2*panelHeight+35)
	for i, mode := range allModes {
		x := marginLeft + 110*i
		fmt.Fprintf(&b, `<path d="M%d 16h28" %s/><text x="%d" y="20" text-anchor="start">%s</text>`+"\n", x, lineStyles[mode], x+34, mode)
	}
	x := newAxis(shown, axisWidth, func(r result) float64 { return float64(r.Size) })
	for line, unit := range []string{"CPU seconds, all processes", "API calls"} {
		y := newAxis(shown, axisHeight, []func(result) float64{result.cpu, result.calls}[line])
		bottom := marginTop + axisHeight + line*panelHeight
		fmt.Fprintf(&b, `<text transform="translate(14 %d) rotate(-90)">%s</text>`+"\n", bottom-axisHeight/2, unit)
		for column, s := range columns {
			fmt.Fprintf(&b, `<g transform="translate(%d %d)">`+"\n", marginLeft+column*panelWidth, bottom)
			if len(shown) > 0 {
				shown.panel(&b, s, x, y)
			}
			b.WriteString("</g>\n")
		}
	}
	return b.String() + "</svg>\n"
}

// panel draws one step. The origin is its lower left corner.
func (all results) panel(b *strings.Builder, s step, x, y axis) {
	fmt.Fprintf(b, `<text x="%d" y="-%d" font-weight="bold">%s</text><text x="%[1]d" y="32">Resources</text>`+"\n", axisWidth/2, axisHeight+10, s.title)
	for power := x.low; power <= x.high; power++ {
		fmt.Fprintf(b, `<path d="M%.1f 0v-%d" stroke="#ddd"/><text x="%.1[1]f" y="17">%[3]s</text>`+"\n", x.offset(power), axisHeight, tickLabel(power))
	}
	for power := y.low; power <= y.high; power++ {
		fmt.Fprintf(b, `<path d="M0 %.1fh%d" stroke="#ddd"/><text x="-7" y="%.1f" text-anchor="end">%s</text>`+"\n",
			-y.offset(power), axisWidth, 4-y.offset(power), tickLabel(power))
	}
	for _, mode := range s.modes {
		var points []string
		fmt.Fprintf(b, `<g fill="none" %s>`, lineStyles[mode])
		for _, r := range all {
			if r.Step == s.name && r.Mode == mode {
				points = append(points, fmt.Sprintf("%.1f,%.1f", x.position(r), -y.position(r)))
				fmt.Fprintf(b, `<circle cx="%.1f" cy="%.1f" r="2" stroke-dasharray="none"/>`, x.position(r), -y.position(r))
			}
		}
		fmt.Fprintf(b, `<polyline points="%s"/></g>`+"\n", strings.Join(points, " "))
	}
}
