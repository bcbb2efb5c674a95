package main

import (
	"go/ast"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
)

// interruptLoops makes each loop that could run forever call labtime, because WebAssembly cannot interrupt a goroutine.
func interruptLoops(m *module, hasDaemons bool) {
	for _, p := range m.packages {
		for _, s := range p.sources {
			// The tracer's loops end, and must not let other goroutines run.
			if s.tree.Scope.Lookup("tracedMutex") != nil {
				continue
			}
			each(s.tree, func(loop *ast.ForStmt) { interruptLoop(s, loop) })
			each(s.tree, func(loop *ast.RangeStmt) {
				if over := s.textOf(loop.X); hasDaemons && (strings.HasSuffix(over, ".C") || strings.HasPrefix(over, "time.Tick(")) {
					s.insert(loop.Body.Lbrace+1, "%s.StopIfKilled();", s.use("labtime"))
				}
			})
		}
	}
}

// interruptLoop declares a labtime.Loop in the loop's header, where neither labels nor `goto` can conflict with it.
func interruptLoop(s *source, loop *ast.ForStmt) {
	if _, counts := loop.Post.(*ast.IncDecStmt); counts && isComparison(loop.Cond) {
		return
	}
	labtime := s.use("labtime")
	start, declares := loop.Init.(*ast.AssignStmt)
	switch {
	case declares && start.Tok == token.DEFINE && len(start.Lhs) == len(start.Rhs):
		s.insert(start.Pos(), "_loop, ")
		s.insert(start.Rhs[0].Pos(), "(%s.Loop{}), ", labtime)
	case loop.Init != nil:
		s.insert(loop.Body.Lbrace+1, "%s.StopIfKilled();", labtime)
		return
	case strings.HasPrefix(strings.TrimSpace(s.text[offset(loop.For)+len("for"):]), ";"):
		s.insert(loop.For+token.Pos(len("for")), " _loop := (%s.Loop{})", labtime)
	default:
		s.insert(loop.For+token.Pos(len("for")), " _loop := (%s.Loop{});", labtime)
		s.insert(loop.Body.Lbrace, ";")
	}
	if isClientLoop(s, loop) {
		s.insert(loop.Body.Lbrace+1, "_loop.StepOfClient();")
	} else {
		s.insert(loop.Body.Lbrace+1, "_loop.Step();")
	}
}

// isClientLoop reports whether a loop of the tester runs until an atomic flag is set or a channel is ready.
func isClientLoop(s *source, loop *ast.ForStmt) bool {
	if !s.imports("testing") {
		return false
	}
	if loop.Cond != nil && s.textOf(loop.Cond) != "true" {
		return strings.Contains(s.textOf(loop.Cond), ".Load")
	}
	if len(loop.Body.List) == 0 {
		return false
	}
	choice, ok := loop.Body.List[0].(*ast.SelectStmt)
	return ok && slices.ContainsFunc(choice.Body.List, func(clause ast.Stmt) bool { return clause.(*ast.CommClause).Comm == nil })
}

func isComparison(condition ast.Expr) (found bool) {
	if condition != nil {
		each(condition, func(part *ast.BinaryExpr) {
			found = found || part.Op == token.LSS || part.Op == token.LEQ || part.Op == token.GTR || part.Op == token.GEQ
		})
	}
	return found
}

// paceCalls makes labrpc's Call wait for a labtime.Pace.
func paceCalls(m *module) {
	for _, p := range m.packages {
		declaredIn, end := p.structType("ClientEnd")
		s, call := p.function("ClientEnd", "Call")
		if filepath.Base(p.folder) != "labrpc" || end == nil || call == nil {
			continue
		}
		if name, _ := receiver(call); name != "" && len(parameters(call)) == 3 {
			declaredIn.insert(end.Fields.Opening+1, "_pace %s.Pace;", declaredIn.use("labtime"))
			s.insert(call.Body.Lbrace+1, "%s._pace.Wait(%s);", name, parameters(call)[0])
		}
	}
}

// speedUpGob makes labgob use quickgob.
func speedUpGob(m *module) {
	for _, p := range m.packages {
		if s, decoder := p.structType("LabDecoder"); decoder != nil {
			each(s.tree, func(name *ast.SelectorExpr) {
				if slices.Contains([]string{"gob.Encoder", "gob.NewEncoder", "gob.Decoder", "gob.NewDecoder"}, s.textOf(name)) {
					s.replace(name.X, s.use("quickgob"))
				}
			})
		}
	}
}
