package ownership

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/tagrules"
	"github.com/tofu-estate/terraform-provider-estate/internal/markers"
)

// The ownership arguments of a provider block. Only the wrapper has the exclusions.
const (
	EstateArgument           = "estate"
	PreviousEstatesArgument  = "previous_estates"
	OnExistingArgument       = "on_existing"
	ExcludeTypesArgument     = "exclude_types"
	ExcludeAddressesArgument = "exclude_addresses"
)

// The environment variables. The native provider reads the first two.
const (
	EstateVariable        = "TOFU_ESTATE"
	OnExistingVariable    = "TOFU_ON_EXISTING"
	FindAddressesVariable = "TOFU_FIND_ADDRESSES"
	AllowCreateVariable   = "TOFU_ALLOW_CREATE"
)

// Arguments are the ownership arguments of a provider block. Unknown values are left out.
type Arguments struct {
	// Estate is nil if the argument is null. It is ignored if EstateUnknown is set.
	Estate        *string
	EstateUnknown bool

	PreviousEstates                []string
	OnExisting                     string
	ExcludeTypes, ExcludeAddresses []string

	// Native is set for the native provider, which rejects an empty estate name and a previous name equal to the current
	// one. In the wrapper an empty name counts as not set, so that a variable can turn protection off.
	Native bool
}

// Settings are the validated arguments, combined with the environment.
type Settings struct {
	// Estate is "" if it is not set, or if EstateUnknown is.
	Estate          string
	EstateUnknown   bool
	PreviousEstates []string
	// OnExisting is "" if it is not set. That differs from ExistingAdopt: see Create.Explicit.
	OnExisting OnExisting
	// FindAddresses lets the wrapper infer addresses from the configuration.
	FindAddresses bool
	// Excluded covers the resources that stay untagged.
	Excluded tagrules.Exclusions
	// AllowCreate covers the resources that the user has declared new, so that a recovery does not stop at them.
	AllowCreate tagrules.Exclusions
	// Variables are the environment variables that were read and are set.
	Variables map[string]string
}

// Estates returns the names that count as this estate, the current one first.
func (s Settings) Estates() []string { return append([]string{s.Estate}, s.PreviousEstates...) }

// SettingError is an invalid argument or environment variable.
type SettingError struct {
	// Name is one of the Argument or Variable constants.
	Name string
	Err  error
}

// Error implements error.
func (e *SettingError) Error() string { return fmt.Sprintf("%s is not valid: %s", e.Name, e.Err) }

// Unwrap returns the cause.
func (e *SettingError) Unwrap() error { return e.Err }

// ReadSettings validates and combines arguments and environment. The settings must not be used if there are errors.
//
// The estate argument overrides TOFU_ESTATE even while it is unknown, so that a variable left in a shell cannot change
// who owns a resource. TOFU_ON_EXISTING overrides on_existing, because it is set for a single run.
func ReadSettings(a Arguments, getenv func(string) string) (Settings, []*SettingError) {
	r := settingsReader{getenv: getenv}
	r.Settings = Settings{EstateUnknown: a.EstateUnknown, FindAddresses: true, Variables: map[string]string{}}
	r.readEstates(a)
	r.readOnExisting(OnExistingArgument, a.OnExisting)
	r.readOnExisting(OnExistingVariable, r.variable(OnExistingVariable))
	if !a.Native {
		r.readExclusions(a)
		r.readFindAddresses(r.variable(FindAddressesVariable))
		r.readAllowCreate(r.variable(AllowCreateVariable))
	}
	return r.Settings, r.errs
}

type settingsReader struct {
	Settings
	getenv func(string) string
	errs   []*SettingError
}

func (r *settingsReader) variable(name string) string {
	value := r.getenv(name)
	if value != "" {
		r.Variables[name] = value
	}
	return value
}

func (r *settingsReader) check(name string, err error) {
	if err != nil {
		r.errs = append(r.errs, &SettingError{Name: name, Err: err})
	}
}

func (r *settingsReader) readEstates(a Arguments) {
	switch variable := r.variable(EstateVariable); {
	case a.EstateUnknown:
	case a.Estate != nil && (*a.Estate != "" || a.Native):
		r.Estate = *a.Estate
		r.check(EstateArgument, markers.CheckEstate(r.Estate))
	case variable != "":
		r.Estate = variable
		r.check(EstateVariable, markers.CheckEstate(r.Estate))
	}
	for _, name := range a.PreviousEstates {
		switch {
		case !a.Native && (name == "" || name == r.Estate):
		case name != "" && name == r.Estate:
			r.check(PreviousEstatesArgument, fmt.Errorf("it contains %q, the current name of the estate", name))
		default:
			r.check(PreviousEstatesArgument, markers.CheckEstate(name))
			r.PreviousEstates = append(r.PreviousEstates, name)
		}
	}
}

func (r *settingsReader) readOnExisting(name, value string) {
	if value == "" {
		return
	}
	r.OnExisting = OnExisting(value)
	if !slices.Contains(OnExistingValues(), value) {
		r.check(name, fmt.Errorf(`%q is not "adopt", "error" or "create"`, value))
	}
}

func (r *settingsReader) readExclusions(a Arguments) {
	name := ExcludeTypesArgument
	_, err := tagrules.ParseExclusions(a.ExcludeTypes, nil)
	if err == nil {
		name = ExcludeAddressesArgument
		r.Excluded, err = tagrules.ParseExclusions(a.ExcludeTypes, a.ExcludeAddresses)
	}
	if err != nil { // it starts with the argument's name, which SettingError adds too
		r.check(name, errors.New(strings.TrimPrefix(err.Error(), name+": ")))
	}
}

func (r *settingsReader) readFindAddresses(value string) {
	if value == "" {
		return
	}
	var err error
	if r.FindAddresses, err = strconv.ParseBool(value); err != nil {
		r.check(FindAddressesVariable, fmt.Errorf(`%q is not "true" or "false"`, value))
	}
}

// listItem matches one item of a comma-separated list of addresses, whose quoted keys may contain commas.
var listItem = regexp.MustCompile(`(?:[^,\s"]|"[^"]*"?)+`)

func (r *settingsReader) readAllowCreate(value string) {
	var types, addresses []string
	for _, item := range listItem.FindAllString(value, -1) {
		if strings.Contains(item, ".") {
			addresses = append(addresses, item)
		} else {
			types = append(types, item)
		}
	}
	var err error
	if r.AllowCreate, err = tagrules.ParseExclusions(types, addresses); err != nil {
		r.check(AllowCreateVariable,
			fmt.Errorf("%q is not a comma-separated list of resource addresses, module addresses or resource types", value))
	}
}
