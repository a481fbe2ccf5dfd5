package named

// This file has the rows of cyrilgdn/postgresql. Its imports only store the ID. Its reads send only queries, and return no resource
// only if the server's catalog lacks it or its database.

func postgresqlRows() map[string]*Row {
	const provider = "postgresql"
	name := argument("name")
	database := Part{Name: "database", Paths: []string{"database"}, Setting: "database", Variable: "PGDATABASE", Default: "postgres"}
	onServer := &Row{Provider: provider, ID: "{name}", Parts: []Part{name}}
	inDatabase := &Row{Provider: provider, ID: "{database}.{name}", Parts: []Part{database, name}, splitsAt: "."}
	return map[string]*Row{
		"postgresql_role":      onServer,
		"postgresql_database":  onServer,
		"postgresql_schema":    inDatabase,
		"postgresql_extension": inDatabase,
	}
}
