version: "2"

run:
  timeout: 10m

linters:
  default: none
  enable:
    - bodyclose
    - copyloopvar
    - depguard
    - errcheck
    - errorlint
    - forcetypeassert
    - gocritic
    - godot
    - gosec
    - govet
    - ineffassign
    - misspell
    - nilerr
    - revive
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usetesting
    - wastedassign
  settings:
    depguard:
      rules:
        # The laboratory breaks things; the pages of docs/ are made with it, and no part of the product is.
        product:
          files: ["!$test", "!**/internal/testing/**", "!**/internal/testing/docgen/**"]
          deny:
            - pkg: github.com/tofu-estate/terraform-provider-estate/internal/testing
              desc: serves tests only
        # The native provider is a front end. Only main, the docs generator and the commands use its schemas and functions.
        shared:
          files:
            - "**/internal/**"
            - "!$test"
            - "!**/internal/provider/**"
            - "!**/internal/command/**"
            - "!**/internal/recovery/**" # runs the native provider in process
            - "!**/internal/testing/docgen/**"
            - "!**/internal/testing/**"
          deny:
            - pkg: github.com/tofu-estate/terraform-provider-estate/internal/provider
              desc: move shared code to cloud, discovery or ownership
        protocol-free:
          files: ["**/internal/ownership/**", "**/internal/ownership/diagnostics/**", "**/internal/markers/**"]
          deny:
            - pkg: github.com/hashicorp/terraform-plugin-
              desc: rules and messages serve every front end
            - pkg: github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream
              desc: rules and messages serve every front end
    errcheck:
      check-type-assertions: true
      # Closing what was only read from loses nothing.
      exclude-functions:
        - (io.ReadCloser).Close
    godot:
      scope: toplevel
    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: context-keys-type
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: exported
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: receiver-naming
        - name: superfluous-else
        - name: time-naming
        - name: unexported-return
        - name: unreachable-code
        - name: unused-parameter
        - name: var-declaration
    staticcheck:
      # ST1000 and ST1020 to ST1022 ask for comments; revive's rules do so already. QF are rewrites, not findings.
      checks: [all, -ST1000, -ST1020, -ST1021, -ST1022, -QF*]
  exclusions:
    # Without a preset every finding of the linters above counts; each exception below says why it is one.
    rules:
      # The harness and the tests start the CLIs and the emulator, and read and write files that they made:
      # a command or a path in a variable is what they are for.
      - path: internal/testing/
        linters: [gosec]
        text: G(101|204|301|302|304|306|702|703)
      # The generator of the pages starts the CLI and tfplugindocs, and reads what they wrote.
      - path: internal/testing/docgen/
        linters: [gosec]
        text: G(204|304|306|703)
      # A proxy passes on what it is sent, to where it is told.
      - path: internal/testing/faultproxy/
        linters: [gosec]
        text: G(704|705)
      # Tests hold made-up credentials, convert and index small numbers, and write into their own temporary folders.
      - path: _test\.go
        linters: [gosec]
        text: G(101|115|204|301|302|304|306|602)
      # A type assertion that fails in a test fails the test, with the line.
      - path: _test\.go
        linters: [forcetypeassert]
      - path: _test\.go
        linters: [errcheck]
        text: ^Error return value is not checked
      # A test ends its connections as it likes, and the linter does not see a body that a called function closed.
      - path: _test\.go
        linters: [errcheck]
        text: Close
      - path: _test\.go
        linters: [bodyclose]
      # Table tests pass the same argument often.
      - path: _test\.go
        linters: [unparam]

formatters:
  enable:
    - gofmt
