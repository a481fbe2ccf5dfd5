package backend

import "testing"

func TestRenamesExplainUndeclaredBlocks(t *testing.T) {
	moved := stateOf("aws_vpc.before", "aws_eip.before")
	for name, c := range map[string]struct {
		state         string
		before, after []Kind
		isExact       map[string]bool
	}{
		"all moved":     {moved, []Kind{Unrelated}, nil, map[string]bool{"aws_vpc.before": true, "aws_eip.before": false}},
		"half moved":    {moved, []Kind{Unrelated}, []Kind{Undeclared}, map[string]bool{"aws_vpc.before": true}},
		"only similar":  {moved, []Kind{Unrelated}, []Kind{Unrelated}, map[string]bool{"aws_vpc.before": false, "aws_eip.before": false}},
		"nothing moved": {moved, []Kind{Unrelated}, []Kind{Unrelated}, nil},
		"one renamed":   {stateOf("aws_vpc.main", "aws_eip.before"), []Kind{Undeclared}, nil, map[string]bool{"aws_eip.before": false}},
	} {
		s := (&backend{local: c.state, pull: c.state}).mustFind(t, c.before...)
		isKept := s.NoteRenames(c.isExact)
		if len(s.Findings) != len(c.after) || len(c.after) > 0 && !s.Has(c.after...) || isKept == s.Has(Unrelated) || isKept != (s.Remaining != nil) {
			t.Errorf("%s: found %v, want %v; kept: %t", name, s.Findings, c.after, isKept)
		}
	}
}

func TestStateThatNoRenameExplainsIsNotTried(t *testing.T) {
	for _, state := range []string{stateOf("aws_sqs_queue.a", "aws_sqs_queue.b", "aws_vpc.before"), stateOf("aws_vpc.before other")} {
		if s := (&backend{local: state, pull: state}).mustFind(t, Unrelated); s.OnTrial() != nil {
			t.Errorf("%s is on trial", state)
		}
	}
}
