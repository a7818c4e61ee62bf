package mysql

import (
	"bytes"
	"strconv"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/statement"
)

// The first bytes of a server's packets.
const (
	ok        = 0x00
	localFile = 0xfb
	eof       = 0xfe
	failed    = 0xff
)

// The server's flags.
const (
	inTransaction = 0x01
	moreResults   = 0x08
	cursorExists  = 0x40
)

func (p *parser) ReadReplies(s *request.Stream) error {
	hello, err := readPacket(s, request.MaxHead)
	if err != nil {
		return err
	}
	afterVersion := bytes.IndexByte(hello.head, 0) + 1
	p.abilities = hello.number(afterVersion+13, 2) | hello.number(afterVersion+18, 2)<<16
	return s.Repeat(p.readReply)
}

// readUntil reads up to an error, or to a packet of which "wanted" holds. It passes over MariaDB's reports of progress.
func readUntil(s *request.Stream, wanted func(packet) bool) (packet, error) {
	const keep, progress = 256, 0xffff
	for {
		k, err := readPacket(s, keep)
		if err != nil || k.kind() == failed && k.number(1, 2) != progress || k.kind() != failed && wanted(k) {
			return k, err
		}
	}
}

func isAny(packet) bool   { return true }
func isOK(k packet) bool  { return k.kind() == ok }
func isEOF(k packet) bool { return k.kind() == eof && k.size < fullPacket }

func (p *parser) readReply(s *request.Stream) (err error) {
	if len(p.queue) == 0 {
		return request.ErrOpaque
	}
	var last packet
	c := p.queue[0]
	switch p.queue, p.status = p.queue[1:], ""; c.command {
	case login:
		last, err = readUntil(s, isOK)
	case prepare:
		last, err = p.readPrepared(s, c.text)
	case fetch:
		last, err = readUntil(s, isEOF)
	default:
		last, err = p.readResults(s, &c)
	}
	if err == nil {
		p.end(c, last)
	}
	return err
}

// end takes the last packet of a reply.
func (p *parser) end(c call, last packet) {
	const deadlock = 1213
	c.Has(c.Effects())
	if c.command == resetConnection || (last.kind() == failed && last.number(1, 2) == deadlock) {
		c.Has(request.UndoesEarlier | request.EndsTransaction)
	}
	if last.kind() == failed {
		p.session.EndTransaction() // it may have, and the packet does not say
		c.End(request.Error, strconv.Itoa(int(last.number(1, 2))))
		return
	}
	isStatement := c.command == query || c.command == execute || c.command == executeBulk
	if isStatement && last.status()&inTransaction == 0 {
		p.session.EndTransaction()
		c.Has(request.EndsTransaction)
	} else if isStatement {
		c.Has(request.InTransaction)
	}
	if isOK(last) && !c.IsCall { // the last rows of a procedure come before such a packet
		p.status = ""
		if c.CountsRows && countsNoRow(last) {
			p.status = request.Empty
		}
	}
	c.End(request.OK, p.status)
}

// countsNoRow reads a packet of the kind ok. A row that an UPDATE has found counts even if it had the new values, as in PostgreSQL.
func countsNoRow(k packet) bool {
	_, matched, isUpdate := bytes.Cut(k.head, []byte("Rows matched: "))
	return k.number(1, 1) == 0 && (!isUpdate || bytes.HasPrefix(matched, []byte("0")))
}

// readResults returns the last packet of the last result of a statement.
func (p *parser) readResults(s *request.Stream, of *call) (packet, error) {
	for {
		last, err := p.readResult(s, *of)
		if isOK(last) {
			of.NoteResult(countsNoRow(last))
		} else {
			of.NoteResult(p.status == request.Empty)
		}
		if err != nil || last.kind() == failed || last.status()&moreResults == 0 {
			return last, err
		}
	}
}

// readResult returns the last packet of a result.
func (p *parser) readResult(s *request.Stream, of call) (packet, error) {
	k, err := readUntil(s, isAny)
	if err != nil || isOK(k) || isEOF(k) || k.kind() == failed {
		return k, err
	} else if k.kind() == localFile {
		return k, request.ErrOpaque
	}
	rows := -int(k.kind()) // first comes a packet for each column, unless MariaDB says that the caller knows them
	if k.size == 2 && k.number(1, 1) == 0 {
		rows = 0
	}
	ends := func(k packet) bool {
		if !isEOF(k) {
			if rows++; of.command == query {
				of.Returns(k.strings())
			} else {
				of.Returns(k.head)
			}
		}
		return isEOF(k)
	}
	k, err = readUntil(s, ends)
	if err == nil && isEOF(k) && p.abilities&deprecateEOF == 0 && k.status()&cursorExists == 0 { // those were only the columns
		k, err = readUntil(s, ends)
	}
	p.status = ""
	if rows == 0 && k.status()&cursorExists == 0 {
		p.status = request.Empty
	}
	return k, err
}

func (p *parser) readPrepared(s *request.Stream, prepared statement.Text) (packet, error) {
	k, err := readUntil(s, isAny)
	if err != nil || !isOK(k) {
		return k, err
	}
	if len(p.prepared) < statement.MaxPrepared {
		p.prepared[k.number(1, 4)] = prepared
	}
	for _, definitions := range []uint32{k.number(5, 2), k.number(7, 2)} { // of columns and of parameters
		if definitions > 0 && p.abilities&deprecateEOF == 0 {
			definitions++
		}
		for ; definitions > 0 && err == nil; definitions-- {
			_, err = readPacket(s, 0)
		}
	}
	return k, err
}
