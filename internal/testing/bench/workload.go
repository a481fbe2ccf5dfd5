package main

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"text/template"
)

// The workloads.
const (
	modules    = "modules"    // A VPC and any number of module instances, against the responder.
	types      = "types"      // Eleven types that both providers have, against the emulator.
	kubernetes = "kubernetes" // Objects of ten kinds, against a real API server.
)

const (
	typesSize   = 172
	perInstance = 5                  // The resources in a module instance.
	maxSize     = 2048 * perInstance // The VPC has no room for more subnets.
)

//go:embed workloads
var workloads embed.FS

// moduleCall declares the instances from From up to, but not including, To.
type moduleCall struct {
	Name     string
	From, To int
}

func moduleCalls(instances, perCall int) (calls []moduleCall) {
	for from := 0; from < instances; from += perCall {
		name := "service"
		if from > 0 {
			name += fmt.Sprint(len(calls) + 1)
		}
		calls = append(calls, moduleCall{name, from, min(from+perCall, instances)})
	}
	return calls
}

// variant is a version of the modules workload's code.
type variant int

const (
	applied  variant = iota // The code that made the resources.
	nameTags                // Each resource has a Name tag.
	misnamed                // The first module instances have another name for the security group, and another range for its rule.
)

func writeConfiguration(dir string, s subject, calls []moduleCall, v variant) error {
	templates, err := template.ParseFS(workloads, "workloads/*")
	if err != nil {
		return err
	}
	data := map[string]any{"Provider": "aws", "Native": s.Mode == native, "Calls": calls, "NameTags": v == nameTags}
	if v == misnamed {
		data["Misnamed"] = misnamedInstances
	}
	if s.Mode == native {
		data["Provider"] = "estate"
	}
	render := func(name, path string) error {
		var text bytes.Buffer
		if err := templates.ExecuteTemplate(&text, name+".tf.tmpl", data); err != nil {
			return err
		}
		return writeFile(filepath.Join(dir, path), text.Bytes())
	}
	if s.Workload == modules {
		err = render("service", "m/main.tf")
	}
	return errors.Join(err, render(s.Workload, "main.tf"))
}

func writeFile(path string, data []byte) error {
	return errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, data, 0o644))
}
