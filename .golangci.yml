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
    - forbidigo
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
        # Each area imports only itself and the areas that its package comment names. DESIGN.md has the diagram.
        command:
          files: ["**/internal/command/**", "!$test"]
          deny: [&testing {pkg: github.com/tofu-estate/terraform-provider-estate/internal/testing, desc: serves tests only}]
        main:
          files: ["!**/internal/**", "!$test"]
          deny: [*testing]
        install:
          files: ["**/internal/install/**", "!$test"]
          list-mode: lax
          deny: [&other-areas {pkg: github.com/tofu-estate/terraform-provider-estate/internal/, desc: areas import downward only}]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/install
            - github.com/tofu-estate/terraform-provider-estate/internal/recovery
            - github.com/tofu-estate/terraform-provider-estate/internal/inventory
            - github.com/tofu-estate/terraform-provider-estate/internal/discovery
            - github.com/tofu-estate/terraform-provider-estate/internal/ownership
            - github.com/tofu-estate/terraform-provider-estate/internal/aws
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        recovery:
          files: ["**/internal/recovery/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/recovery
            - github.com/tofu-estate/terraform-provider-estate/internal/provider
            - github.com/tofu-estate/terraform-provider-estate/internal/wrapper
            - github.com/tofu-estate/terraform-provider-estate/internal/inventory
            - github.com/tofu-estate/terraform-provider-estate/internal/discovery
            - github.com/tofu-estate/terraform-provider-estate/internal/ownership
            - github.com/tofu-estate/terraform-provider-estate/internal/aws
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        provider:
          files: ["**/internal/provider/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/provider
            - github.com/tofu-estate/terraform-provider-estate/internal/inventory
            - github.com/tofu-estate/terraform-provider-estate/internal/discovery
            - github.com/tofu-estate/terraform-provider-estate/internal/ownership
            - github.com/tofu-estate/terraform-provider-estate/internal/aws
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        wrapper:
          files: ["**/internal/wrapper/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/wrapper
            - github.com/tofu-estate/terraform-provider-estate/internal/inventory
            - github.com/tofu-estate/terraform-provider-estate/internal/discovery
            - github.com/tofu-estate/terraform-provider-estate/internal/ownership
            - github.com/tofu-estate/terraform-provider-estate/internal/aws
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        inventory:
          files: ["**/internal/inventory/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/inventory
            - github.com/tofu-estate/terraform-provider-estate/internal/discovery
            - github.com/tofu-estate/terraform-provider-estate/internal/ownership
            - github.com/tofu-estate/terraform-provider-estate/internal/aws
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        discovery:
          files: ["**/internal/discovery/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/discovery
            - github.com/tofu-estate/terraform-provider-estate/internal/ownership
            - github.com/tofu-estate/terraform-provider-estate/internal/aws
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        ownership:
          files: ["**/internal/ownership/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/ownership
            - github.com/tofu-estate/terraform-provider-estate/internal/aws
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        aws:
          files: ["**/internal/aws/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/aws
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        terraform:
          files: ["**/internal/terraform/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/terraform
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        markers:
          files: ["**/internal/markers/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/markers
        lib:
          files: ["**/internal/lib/**", "!$test"]
          list-mode: lax
          deny: [*other-areas]
          allow:
            - github.com/tofu-estate/terraform-provider-estate/internal/lib
        protocol-free:
          files: ["**/internal/ownership/**", "**/internal/markers/**"]
          deny:
            - pkg: github.com/hashicorp/terraform-plugin-
              desc: rules and messages serve every front end
            - pkg: github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream
              desc: rules and messages serve every front end
        # The matcher is a pure function. Nothing on this list reaches the network, a process, a file or the clock.
        pure-matcher:
          files: ["**/internal/recovery/match/**", "!$test"]
          list-mode: strict
          allow:
            - cmp$
            - fmt$
            - iter$
            - maps$
            - math$
            - regexp$
            - slices$
            - strconv$
            - strings$
            - sync$
            - github.com/vmihailenco/msgpack/v5$
            - github.com/tofu-estate/terraform-provider-estate/internal/aws/awstypes$
            - github.com/tofu-estate/terraform-provider-estate/internal/aws/tfvalue$
            - github.com/tofu-estate/terraform-provider-estate/internal/markers$
            - github.com/tofu-estate/terraform-provider-estate/internal/recovery/problem$
        pure-matcher-inputs:
          files: ["**/internal/recovery/problem/**", "**/internal/aws/tfvalue/**", "**/internal/aws/awstypes/**", "!$test"]
          deny:
            - {pkg: context, desc: the matcher imports this package}
            - {pkg: io, desc: the matcher imports this package}
            - {pkg: net, desc: the matcher imports this package}
            - {pkg: os, desc: the matcher imports this package}
            - {pkg: github.com/tofu-estate/terraform-provider-estate/internal/aws/awsclient, desc: the matcher imports this package}
            - {pkg: github.com/tofu-estate/terraform-provider-estate/internal/aws/upstream, desc: the matcher imports this package}
            - {pkg: github.com/tofu-estate/terraform-provider-estate/internal/discovery, desc: the matcher imports this package}
        one-cli-runner:
          files: ["**/internal/**", "!$test", "!**/internal/testing/**", "!**/tfcli/**", "!**/handoff/**", "!**/upstream/**"]
          deny:
            - pkg: os/exec
              desc: run the CLI through package tfcli
    errcheck:
      check-type-assertions: true
      # Closing what was only read from loses nothing.
      exclude-functions:
        - (io.ReadCloser).Close
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^graph\.(Instance|state)\.Set[A-Z]
          msg: only the ledger in recovery/status.go changes the status of an instance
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
      # The ledger is the one writer, and tests arrange statuses directly.
      - path: internal/recovery/(status|.*_test)\.go
        linters: [forbidigo]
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
