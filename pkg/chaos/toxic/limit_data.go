package toxic

import "time"

// limitData closes the connection after Bytes bytes. If Bytes is 0, it closes when the first byte arrives. The count starts when the toxic
// is added, and an update does not reset it.
type limitData struct {
	Bytes int64 `json:"bytes"`
}

func (a *limitData) Validate() error { return atLeastZero("bytes", a.Bytes) }

func (a *limitData) stage(time.Time, *Toxic, Site) stage { return &limitDataStage{limit: a.Bytes} }

type limitDataStage struct {
	queue
	limit, passed int64
	closed        bool
}

func (s *limitDataStage) set(_ time.Time, a Attributes) { s.limit = a.(*limitData).Bytes }

func (s *limitDataStage) pop(time.Time) (Chunk, bool, time.Time) {
	none := len(s.chunks) == 0
	switch {
	case s.closed, none && s.passed < s.limit, none && s.passed == 0:
		return Chunk{}, false, time.Time{}
	case !none && s.chunks[0].End != EndNone:
		return s.take(), true, time.Time{}
	case s.passed >= s.limit:
		s.closed = true
		return Chunk{End: EndLast}, true, time.Time{}
	}
	c := s.cut(int(min(s.limit-s.passed, int64(len(s.chunks[0].Data)))))
	s.passed += int64(len(c.Data))
	return c, true, time.Time{}
}
