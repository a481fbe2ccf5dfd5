package values

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"math/big"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/crypto/bcrypt"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue"
)

// generator describes the values that one instance of a hashicorp/random type can have. A value is a string: for
// random_id and random_bytes its bytes, for random_pet its words between spaces, and otherwise its result.
type generator struct {
	// placeholder stands in until the value is found. Except for integers, it is too long to occur by chance.
	placeholder string
	// attributes returns the computed attributes of a value.
	attributes func(value string) map[string]any
	// spellings are the ways in which a value appears in arguments. Integers have none.
	spellings []spelling
}

type spelling struct {
	// pattern is a regular expression without capturing groups.
	pattern string
	// strict, if set, is a narrower pattern for the names of secrets, whose case AWS keeps.
	strict string
	format func(value string) string
	// parse returns "" if the instance cannot have generated the text.
	parse func(text string) string
}

const (
	randomBytes   = "random_bytes"
	randomInteger = "random_integer"
)

// randomTypes has a constructor for each type that can be solved. seed is 32 bytes that are unique to the instance.
var randomTypes = map[string]func(arguments tfvalue.Object, seed []byte) generator{
	randomBytes:       bytesGenerator,
	"random_id":       idGenerator,
	randomInteger:     integerGenerator,
	"random_password": passwordGenerator,
	"random_pet":      petGenerator,
	"random_string":   stringGenerator,
	"random_uuid":     uuidGenerator,
	"random_uuid4":    uuidGenerator,
	"random_uuid7":    uuidGenerator,
}

// randomAttributes are the computed attributes of those types.
var randomAttributes = []string{"id", "result", "hex", "dec", "b64_url", "b64_std", "base64", "bcrypt_hash"}

// IsSecret reports whether hashicorp/random marks the values of a type as sensitive.
func IsSecret(typeName string) bool { return typeName == "random_password" || typeName == randomBytes }

func newGenerator(typeName, address string, arguments tfvalue.Object) generator {
	seed := sha256.Sum256([]byte(address))
	return randomTypes[typeName](arguments, seed[:])
}

func unchanged(text string) string { return text }

// stretch returns n bytes that follow from a seed.
func stretch(seed []byte, n int) []byte { return bytes.Repeat(seed, n/len(seed)+1)[:n] }

func letters(seed []byte, n int) string {
	out := stretch(seed, n)
	for i, b := range out {
		out[i] = 'a' + b%26
	}
	return string(out)
}

// repeated returns a pattern of exactly n characters. Package regexp counts to 1000 only.
func repeated(class string, n int) string {
	return strings.Repeat(class+"{1000}", n/1000) + fmt.Sprintf("%s{%d}", class, n%1000)
}

// upperCase is a lower-case spelling after upper().
func upperCase(s spelling) spelling {
	return spelling{
		pattern: "(?i:" + s.pattern + ")",
		strict:  strings.NewReplacer("a-f", "A-F", "a-z", "A-Z").Replace(cmp.Or(s.strict, s.pattern)),
		format:  func(value string) string { return strings.ToUpper(s.format(value)) },
		parse:   func(text string) string { return s.parse(strings.ToLower(text)) },
	}
}

// byteSpellings returns the encodings of a number of bytes.
func byteSpellings(size int) (asHex, asURL, asStd spelling) {
	encoded := func(class string, encode func([]byte) string, decode func(string) ([]byte, error)) spelling {
		return spelling{
			pattern: repeated(class, len(encode(make([]byte, size)))),
			format:  func(value string) string { return encode([]byte(value)) },
			parse: func(text string) string {
				if value, err := decode(text); err == nil && len(value) == size {
					return string(value)
				}
				return ""
			},
		}
	}
	return encoded("[0-9a-f]", hex.EncodeToString, hex.DecodeString),
		encoded(`[\w-]`, base64.RawURLEncoding.EncodeToString, base64.RawURLEncoding.Strict().DecodeString),
		encoded(`[\w+/=]`, base64.StdEncoding.EncodeToString, base64.StdEncoding.Strict().DecodeString)
}

// bytesPlaceholder has a first byte that makes all spellings differ.
func bytesPlaceholder(seed []byte, size int) string {
	return "\xfb" + string(stretch(seed, max(size, 5)-1))
}

// urlEncoded is a spelling after urlencode().
func urlEncoded(s spelling) spelling {
	return spelling{
		pattern: `[\w%+.~-]+`,
		format:  func(value string) string { return url.QueryEscape(s.format(value)) },
		parse: func(text string) string {
			value, _ := url.QueryUnescape(text) // "" after an error
			return s.parse(value)
		},
	}
}

func bytesGenerator(arguments tfvalue.Object, seed []byte) generator {
	size := int(tfvalue.Integer(arguments, "length"))
	asHex, asURL, asStd := byteSpellings(size)
	return generator{
		placeholder: bytesPlaceholder(seed, size),
		spellings:   []spelling{asHex, upperCase(asHex), asURL, asStd, urlEncoded(asStd)},
		attributes: func(v string) map[string]any {
			return map[string]any{"hex": asHex.format(v), "base64": asStd.format(v)}
		},
	}
}

func idGenerator(arguments tfvalue.Object, seed []byte) generator {
	size, prefix := int(tfvalue.Integer(arguments, "byte_length")), arguments.GetString("prefix")
	asHex, asURL, asStd := byteSpellings(size)
	asDec := spelling{
		pattern: `\d+`,
		format:  func(value string) string { return new(big.Int).SetBytes([]byte(value)).String() },
		parse: func(text string) string {
			if n, ok := new(big.Int).SetString(text, 10); ok && n.BitLen() <= 8*size {
				return string(n.FillBytes(make([]byte, size)))
			}
			return ""
		},
	}
	return generator{
		placeholder: bytesPlaceholder(seed, size),
		spellings:   []spelling{asHex, upperCase(asHex), asURL, asStd, asDec},
		attributes: func(v string) map[string]any {
			return map[string]any{
				"id": asURL.format(v), "b64_url": prefix + asURL.format(v), "b64_std": prefix + asStd.format(v),
				"hex": prefix + asHex.format(v), "dec": prefix + asDec.format(v),
			}
		},
	}
}

// alphabet returns the characters that a random_string or random_password can contain.
func alphabet(arguments tfvalue.Object) string {
	special := "!@#$%&*()-_=+[]{}<>:?"
	if override := arguments.GetString("override_special"); override != "" {
		special = override
	}
	var out string
	for name, characters := range map[string]string{
		"lower": "abcdefghijklmnopqrstuvwxyz", "upper": "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "numeric": "0123456789",
		"special": special,
	} {
		if !bytes.Equal(arguments[name], tfvalue.False) || tfvalue.Integer(arguments, "min_"+name) > 0 {
			out += characters
		}
	}
	return out
}

// classOf returns a pattern for one character of an alphabet. A placeholder shows neither lower() nor the replacement of a special
// character, so the pattern allows their results.
func classOf(alphabet string) string {
	var class string
	for _, one := range [][2]string{{"aA", "a-z"}, {"A", "A-Z"}, {"0", "0-9"}} {
		if strings.ContainsAny(alphabet, one[0]) {
			class += one[1]
		}
	}
	if matches, _ := regexp.MatchString("^["+class+"]+$", alphabet); !matches { // an empty class is an error
		return "."
	}
	return "[" + class + "]"
}

func stringGenerator(arguments tfvalue.Object, seed []byte) generator {
	length, characters := int(tfvalue.Integer(arguments, "length")), alphabet(arguments)
	possible := func(text string) string {
		if utf8.RuneCountInString(text) != length || strings.Trim(text, characters) != "" {
			return ""
		}
		return text
	}
	plain := spelling{pattern: repeated(".", length), strict: repeated(classOf(characters), length), format: unchanged, parse: possible}
	return generator{
		placeholder: letters(seed, max(length, 6)),
		spellings:   []spelling{plain, upperCase(plain)},
		attributes:  func(v string) map[string]any { return map[string]any{"id": v, "result": v} },
	}
}

// maxBcryptInput is the number of bytes that hashicorp/random hashes.
const maxBcryptInput = 72

// passwordGenerator accepts only spellings that lose nothing: most uses of a password cannot be read back, so they
// would not contradict a wrong one. Its placeholder is changed by lower(), upper() and urlencode().
func passwordGenerator(arguments tfvalue.Object, seed []byte) generator {
	g := stringGenerator(arguments, seed)
	plain := g.spellings[0]
	g.placeholder = "Q7#" + letters(seed, max(len(g.placeholder)-3, 6))
	g.spellings = []spelling{plain, urlEncoded(plain)}
	g.attributes = func(v string) map[string]any {
		hash, _ := bcrypt.GenerateFromPassword([]byte(v[:min(len(v), maxBcryptInput)]), bcrypt.DefaultCost) // it fits
		return map[string]any{"id": "none", "result": v, "bcrypt_hash": string(hash)}
	}
	return g
}

func petGenerator(arguments tfvalue.Object, seed []byte) generator {
	count, separator := max(int(tfvalue.Integer(arguments, "length")), 1), arguments.GetString("separator")
	prefix := arguments.GetString("prefix")
	if prefix != "" {
		prefix += separator
	}
	var words []string
	for word := range slices.Chunk([]byte(letters(seed, 6*count)), 6) {
		words = append(words, string(word))
	}
	g := generator{placeholder: strings.Join(words, " "), attributes: func(v string) map[string]any {
		return map[string]any{"id": prefix + strings.ReplaceAll(v, " ", separator)}
	}}
	for _, between := range []string{separator, "-", "_", "."} { // names often replace the separator
		s := spelling{
			pattern: "[a-z]+" + strings.Repeat(regexp.QuoteMeta(between)+"[a-z]+", count-1),
			format:  func(value string) string { return strings.ReplaceAll(value, " ", between) },
			parse:   unchanged,
		}
		if between != "" {
			s.parse = func(text string) string { return strings.ReplaceAll(text, between, " ") }
		}
		g.spellings = append(g.spellings, s, upperCase(s))
	}
	return g
}

func uuidGenerator(_ tfvalue.Object, seed []byte) generator {
	dashed := func(s string) string { return s[:8] + "-" + s[8:12] + "-" + s[12:16] + "-" + s[16:20] + "-" + s[20:] }
	plain := spelling{pattern: `[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}`, format: unchanged, parse: unchanged}
	compact := spelling{
		pattern: `[0-9a-f]{32}`, parse: dashed,
		format: func(value string) string { return strings.ReplaceAll(value, "-", "") },
	}
	return generator{
		placeholder: dashed(hex.EncodeToString(seed[:16])),
		spellings:   []spelling{plain, upperCase(plain), compact},
		attributes:  func(v string) map[string]any { return map[string]any{"id": v, "result": v} },
	}
}

// integerGenerator has a placeholder within the range, because the value may be an index.
func integerGenerator(arguments tfvalue.Object, seed []byte) generator {
	low := big.NewInt(tfvalue.Integer(arguments, "min"))
	n := new(big.Int).Sub(big.NewInt(tfvalue.Integer(arguments, "max")), low)
	n.Mod(new(big.Int).SetBytes(seed), n.Add(n.Abs(n), big.NewInt(1)))
	return generator{placeholder: n.Add(n, low).String(), attributes: func(v string) map[string]any {
		result, _ := strconv.ParseInt(v, 10, 64) // every value was formatted from an integer
		return map[string]any{"id": v, "result": result}
	}}
}
