package servers

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
)

// PostgreSQL is a running server on 127.0.0.1, without TLS. Its superuser is postgres.
type PostgreSQL struct {
	// Port is the server's port.
	Port string
	// Password is the superuser's password.
	Password string

	dir    string
	client string
	server *process
}

// StartPostgreSQL creates a database cluster, starts its server, and waits until the server accepts connections.
func (i Installation) StartPostgreSQL(ctx context.Context) (*PostgreSQL, error) {
	p := &PostgreSQL{Password: rand.Text(), client: i.program("psql")}
	if err := p.start(ctx, i); err != nil {
		p.Close()
		return nil, fmt.Errorf("starting PostgreSQL: %w", err)
	}
	return p, nil
}

func (p *PostgreSQL) start(ctx context.Context, i Installation) error {
	owner, err := serverUser()
	if err != nil {
		return err
	}
	if p.dir, err = owner.makeDirectory(); err != nil {
		return err
	}
	if owner.command(i.program("postgres"), "--version").Run() != nil { // the repository may be in a directory that only root can enter
		if i, err = i.reinstallPostgreSQL(ctx, filepath.Join(p.dir, "installation")); err != nil {
			return err
		}
	}
	initdb := owner.command(i.program("initdb"), "--pgdata=data", "--username=postgres", "--pwfile=password", "--auth=scram-sha-256",
		"--encoding=UTF8", "--no-sync")
	initdb.Dir = p.dir
	if err := os.WriteFile(filepath.Join(p.dir, "password"), []byte(p.Password), 0o644); err != nil {
		return err
	}
	if out, err := initdb.CombinedOutput(); err != nil {
		return fmt.Errorf("initdb: %w\n%s", err, out)
	}
	server := launch{dir: p.dir, ports: 1, listening: "ready to accept connections", command: func(ports []string) *exec.Cmd {
		return owner.command(i.program("postgres"), "-D", "data", "--listen_addresses="+loopback, "--port="+ports[0],
			"--unix_socket_directories=", "--fsync=off", "--log_statement=mod")
	}}
	if p.server, err = server.start(ctx); err != nil {
		return err
	}
	p.Port = p.server.port
	return nil
}

// reinstallPostgreSQL installs the same version of PostgreSQL in a new directory, from micromamba's cache. A copy would not run,
// because conda writes the environment's path into the programs.
func (i Installation) reinstallPostgreSQL(ctx context.Context, dir string) (Installation, error) {
	records, _ := filepath.Glob(filepath.Join(string(i), "conda-meta", "postgresql-[0-9]*.json")) // NAME-VERSION-BUILD.json
	if len(records) == 0 {
		return "", fmt.Errorf("%s has no PostgreSQL: run make servers", i)
	}
	version := strings.Split(filepath.Base(records[0]), "-")[1]
	out, err := exec.CommandContext(ctx, "micromamba", "create", "--quiet", "--yes", "--prefix", dir, "--override-channels",
		"--channel", "conda-forge", "postgresql="+version).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("installing a second PostgreSQL, because only root can run the one in %s: %w\n%s", i, err, out)
	}
	return Installation(dir), nil
}

// Execute runs statements in a database as the superuser, each in its own transaction, and returns the rows that they print.
func (p *PostgreSQL) Execute(database string, statements ...string) (string, error) {
	args := []string{"--host=" + loopback, "--port=" + p.Port, "--username=postgres", "--dbname=" + database,
		"--no-psqlrc", "--quiet", "--tuples-only", "--no-align", "--set=ON_ERROR_STOP=1"}
	for _, statement := range statements {
		args = append(args, "--command="+statement)
	}
	psql := newCommand(p.client, args...)
	psql.Env = append(psql.Env, "PGPASSWORD="+p.Password)
	out, err := psql.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("psql: %w\n%s", err, out)
	}
	return strings.TrimSpace(string(out)), nil
}

// loggedStatement matches a statement in the server's log, whether it was sent as text or prepared.
var loggedStatement = regexp.MustCompile(`LOG: +(?:statement|execute [^:]*): (.*)`)

// Writes returns the first line of each statement since the server started that changes data or definitions. That includes
// statements which were rolled back.
func (p *PostgreSQL) Writes() (statements []string) {
	for _, match := range loggedStatement.FindAllStringSubmatch(p.server.output(), -1) {
		statements = append(statements, match[1])
	}
	return statements
}

// FailedLogins counts the connections with a wrong user or password since the server started.
func (p *PostgreSQL) FailedLogins() int {
	return strings.Count(p.server.output(), "password authentication failed")
}

// Stop ends the server. Writes still works.
func (p *PostgreSQL) Stop() { p.server.stop(syscall.SIGQUIT) } // unlike SIGKILL, this ends its children and frees its shared memory

// Close ends the server and deletes its files.
func (p *PostgreSQL) Close() {
	p.Stop()
	_ = os.RemoveAll(p.dir) // a temporary directory
}
