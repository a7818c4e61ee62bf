package mysql

import (
	"cmp"
	"context"
	"crypto/tls"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/go-sql-driver/mysql"

	"whitewater/internal/driver"
	"whitewater/internal/network/route"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "mysql",
		New: func(s driver.Spec, o driver.Options) (load.Driver, error) {
			return mySQL{isolation: s.Isolation, tls: o.TLS}, nil
		},
	}
}

type mySQL struct {
	isolation string
	tls       *tls.Config
}

// Kinds implements load.Driver.
func (mySQL) Kinds() []load.Kind { return driver.WithTransactions() }

// Connect implements load.Driver.
func (d mySQL) Connect() load.Conn {
	return &mysqlConn{dialect: mysqlDialect(d.isolation), tls: d.tls, open: map[string]*mysqlSession{}}
}

type mysqlConn struct {
	dialect driver.Dialect
	tls     *tls.Config
	open    map[string]*mysqlSession // by URL
}

// Close implements load.Conn.
func (c *mysqlConn) Close() {
	for _, s := range c.open {
		s.close()
	}
	clear(c.open)
}

// Do implements load.Conn.
func (c *mysqlConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	s := c.open[node.URL]
	if s == nil {
		var err error
		if s, err = dialMySQL(ctx, node.URL, c.tls); err != nil {
			return driver.ReplyTo(driver.NotApplied(err))
		}
		if err := s.prepare(ctx); err != nil {
			s.close()
			return driver.ReplyTo(driver.NotApplied(err))
		}
		c.open[node.URL] = s
	}
	reply, usable := c.execute(ctx, s, op)
	if !usable {
		s.close()
		delete(c.open, node.URL)
	}
	return reply
}

// execute makes an operation at a server that takes writes. A user such as root may write despite read_only, and any user may read. So
// the client asks for that setting itself: before the operation, and after it, because a failover can change it in between.
func (c *mysqlConn) execute(ctx context.Context, s *mysqlSession, op *load.Operation) (reply load.Reply, usable bool) {
	if err := s.demandPrimary(ctx); err != nil {
		return driver.ReplyTo(driver.NotApplied(err)), false
	}
	done := *op
	if driver.IsTransaction(op) {
		reply, usable = driver.Transact(ctx, s, c.dialect, &done)
	} else {
		reply = driver.ReplyTo(s.keyValue(ctx, &done))
		usable = reply.Outcome != load.Unknown
	}
	if op.Statements = done.Statements; reply.Outcome != load.OK {
		return reply, usable
	}
	if err := s.demandPrimary(ctx); err != nil {
		return driver.ReplyTo(fmt.Errorf("after the operation: %w", err)), false
	}
	*op = done
	return reply, usable
}

// mysqlSession is one connection to one server. Unlike a sql.DB, a sql.Conn never repeats a statement on another connection.
type mysqlSession struct {
	db       *sql.DB
	conn     *sql.Conn
	database string
}

// dialMySQL connects to mysql://USER:PASSWORD@HOST:PORT/DATABASE?OPTIONS. It selects no database, because that may not exist yet.
func dialMySQL(ctx context.Context, address string, secure *tls.Config) (*mysqlSession, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "mysql" {
		return nil, errors.New("the client's url must look like mysql://root@${listen.client}/whitewater")
	}
	config, err := mysql.ParseDSN("tcp(" + u.Host + ")/?" + u.RawQuery)
	if err != nil {
		return nil, err
	}
	config.User, config.Logger, config.InterpolateParams = u.User.Username(), &mysql.NopLogger{}, true
	config.Passwd, _ = u.User.Password()
	config.DialFunc = route.Dial
	if secure != nil {
		config.TLS = secure.Clone()
	}
	connector, err := mysql.NewConnector(config)
	if err != nil {
		return nil, err
	}
	s := &mysqlSession{db: sql.OpenDB(connector), database: cmp.Or(strings.TrimPrefix(u.Path, "/"), "whitewater")}
	if s.conn, err = s.db.Conn(ctx); err != nil {
		return nil, errors.Join(err, s.db.Close())
	}
	return s, nil
}

// close ignores errors: nobody waits for a response.
func (s *mysqlSession) close() {
	s.conn.Close()
	s.db.Close()
}

func (s *mysqlSession) Query(ctx context.Context, statement string) (cell string, err error) {
	if err = s.conn.QueryRowContext(ctx, statement).Scan(&cell); errors.Is(err, sql.ErrNoRows) {
		return "", nil
	}
	return cell, mysqlOutcome(err)
}

// mysqlOutcome marks the errors after which a COMMIT, or a statement outside a transaction, has no effect. Others can come after the
// commit, such as a lost connection, a shutdown (1053), a killed query (1317) or "error during COMMIT" (1180), as when Galera loses its
// quorum. Group Replication's "rollback during commit" (3101) is among them: it reports a conflict, but a member that leaves the group
// also gives it for transactions that it has already sent to the others.
func mysqlOutcome(err error) error {
	if mysqlReadOnly(err) || isMySQLError(err,
		1020, // ER_CHECKREAD: the row has changed since the snapshot
		1062, // ER_DUP_ENTRY
		1213, // ER_LOCK_DEADLOCK, also a conflict in Galera
	) {
		return driver.NotApplied(err)
	}
	return err
}

// mysqlReadOnly recognizes ER_OPTION_PREVENTS_STATEMENT, ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION and ER_READ_ONLY_MODE.
func mysqlReadOnly(err error) bool { return isMySQLError(err, 1290, 1792, 1836) }

func isMySQLError(err error, numbers ...uint16) bool {
	e, ok := errors.AsType[*mysql.MySQLError](err)
	return ok && slices.Contains(numbers, e.Number)
}

// Ask implements driver.Asker. The text is one statement. The fields are the columns of its first row, and "rows" has all its rows.
func (d mySQL) Ask(ctx context.Context, url, text string) (map[string]any, error) {
	s, err := dialMySQL(ctx, url, d.tls)
	if err != nil {
		return nil, err
	}
	defer s.close()
	result, err := s.conn.QueryContext(ctx, text)
	if err != nil {
		return nil, err
	}
	defer result.Close()
	answer, rows := map[string]any{}, []any{}
	for result.Next() {
		row, err := mysqlRow(result)
		if err != nil {
			return nil, err
		}
		if rows = append(rows, row); len(rows) == 1 {
			maps.Copy(answer, row)
		}
	}
	if _, taken := answer["rows"]; !taken {
		answer["rows"] = rows
	}
	return answer, result.Err()
}

func mysqlRow(result *sql.Rows) (map[string]any, error) {
	columns, err := result.Columns()
	if err != nil {
		return nil, err
	}
	cells := make([]any, len(columns))
	for i := range cells {
		cells[i] = new(sql.NullString)
	}
	err = result.Scan(cells...)
	row := map[string]any{}
	for i, name := range columns {
		row[name] = nil
		if cell := cells[i].(*sql.NullString); cell.Valid {
			row[name] = driver.NumberOrText(cell.String)
		}
	}
	return row, err
}

// Close implements driver.Asker. Ask keeps no connections.
func (mySQL) Close() {}
