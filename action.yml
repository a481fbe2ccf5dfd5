name: Check an estate
description: Checks a configuration, installs the estate wrapper, and tests whether a lost state could be recovered.
inputs:
  directory:
    description: Directory of the root module. Its modules must be installed, unless setup or drill is true.
    default: .
  check:
    description: Whether to check addresses and ownership tags in the configuration. Needs no credentials.
    default: "true"
  setup:
    description: Whether to install the wrapper for later steps. Runs init if needed, and changes nothing in AWS.
    default: "false"
  drill:
    description: Whether to fail if a lost state could not be recovered. Needs read access to AWS and the backend.
    default: "false"
  cli:
    description: Name or path of tofu or terraform. Defaults to the one that wrote the dependency lock file.
    default: ""
  var-file:
    description: File of input variables, relative to the workspace.
    default: ""
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v5
      with:
        go-version-file: ${{ github.action_path }}/go.mod
        cache-dependency-path: ${{ github.action_path }}/go.sum
    - name: Build terraform-provider-estate
      shell: bash
      working-directory: ${{ github.action_path }}
      env:
        CGO_ENABLED: "0"
      run: |
        go build -trimpath -buildvcs=false -ldflags "-s -w" -o "$RUNNER_TEMP/estate-bin/" .
        echo "$RUNNER_TEMP/estate-bin" >> "$GITHUB_PATH"
    - name: Run terraform-provider-estate
      shell: bash
      env:
        DIRECTORY: ${{ inputs.directory }}
        CHECK: ${{ inputs.check }}
        SETUP: ${{ inputs.setup }}
        DRILL: ${{ inputs.drill }}
        CLI: ${{ inputs.cli }}
        VAR_FILE: ${{ inputs.var-file }}
      run: |
        for value in "$CHECK" "$SETUP" "$DRILL"; do
          if [ "$value" != true ] && [ "$value" != false ]; then
            echo "::error::The inputs check, setup and drill must be true or false."
            exit 2
          fi
        done
        estate() { terraform-provider-estate "$@" ${VAR_FILE:+"-var-file=$VAR_FILE"} "$DIRECTORY"; }

        if [ "$SETUP" = true ] || [ "$DRILL" = true ]; then
          estate setup -install-only -write -cli="$CLI"
        fi
        if [ "$CHECK" = true ]; then
          if [ -e "$DIRECTORY/estate_override.tf" ]; then
            estate stamp -override
          fi
          estate check
        fi
        if [ "$DRILL" = true ]; then
          estate drill -cli="$CLI"
        fi
