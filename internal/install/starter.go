package install

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/tofu-estate/terraform-provider-estate/internal/ownership/advice"
	"github.com/tofu-estate/terraform-provider-estate/internal/terraform/mirror"
)

// starterScript runs between the launcher and the stored wrapper. A truncated wrapper could print nothing, and the
// launcher cannot be changed to check it. The trap runs unless exec succeeds. ls is faster than BusyBox's wc, and if
// there is no ls, the size is not checked.
const starterScript = `#!/bin/sh
trap 'echo "The stored estate wrapper is missing or damaged. Run: ` + mirror.RepairCommand + `"' EXIT
wrapper=%s
size=$(unset BLOCK_SIZE LS_BLOCK_SIZE; set -f; set -- $(command -p ls -Lnd "$wrapper" 2>/dev/null); echo "$5")
if [ -s "$wrapper" ] && [ -x "$wrapper" ] && [ "${size:-%[2]d}" = %[2]d ]; then
  exec "$wrapper" "$@"
fi
exit 1
`

// storedWrapper is the copy of this program in the cache.
func (i *Installation) storedWrapper() string {
	return filepath.Join(i.wrappers.path(i.wrapperHash), wrapperName)
}

// prepareStarter requires wrapperHash.
func (i *Installation) prepareStarter() error {
	program, err := os.Stat(i.machine.Program)
	if err != nil {
		return err
	}
	i.starter = fmt.Sprintf(starterScript, advice.ShellQuote(i.storedWrapper()), program.Size())
	i.starterHash, err = hashText(wrapperName, i.starter)
	return err
}

func (i *Installation) cacheStarter() error {
	return i.starters.add(i.starterHash, func(dir string) error {
		return os.WriteFile(filepath.Join(dir, wrapperName), []byte(i.starter), 0o755) //nolint:gosec // G306: it is a program.
	})
}
