package main

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// traceRafts inserts the calls of labtrace, unless the lab has a raft_trace.go of its own.
func traceRafts(m *module) {
	for _, p := range m.packages {
		if _, own := p.structType("tracedMutex"); own != nil {
			continue
		}
		if _, raft := p.structType("Raft"); raft != nil && traceMake(p) {
			traceUnlocks(p)
			traceCompactions(p)
		}
		tracePersister(p)
	}
}

// traceMake passes the result of Make(peers, me, persister, applyCh) to labtrace.
func traceMake(p *goPackage) bool {
	s, makeRaft := p.function("", "Make")
	if makeRaft == nil || makeRaft.Type.Results.NumFields() != 1 {
		return false
	}
	if usesChannels(p, "GetState", map[string]bool{}) {
		s.insert(makeRaft.Body.Lbrace+1, `%s.Refuse("GetState waits for a channel");`, s.use("labtrace"))
		return false
	}
	names := parameters(makeRaft)
	if len(names) < 4 || slices.Contains(names[:3], "_") {
		return false
	}
	results, result := makeRaft.Type.Results, "_made"
	switch field := results.List[0]; {
	case len(field.Names) == 1:
		result = field.Names[0].Name
	case results.Opening.IsValid():
		s.insert(field.Pos(), "_made ")
	default:
		s.insert(field.Pos(), "(_made ")
		s.insert(field.End(), ")")
	}
	s.insert(makeRaft.Body.Lbrace+1, "defer %s.Making(len(%s), int(%s), %s)(&%s);", s.use("labtrace"), names[0], names[1], names[2], result)
	return true
}

// usesChannels reports whether a method of Raft, or one that it calls, may block on a channel.
func usesChannels(p *goPackage, name string, visited map[string]bool) (found bool) {
	_, method := p.function("Raft", name)
	if method == nil || visited[name] {
		return false
	}
	visited[name] = true
	each(method, func(node ast.Node) {
		switch node := node.(type) {
		case *ast.SendStmt:
			found = true
		case *ast.UnaryExpr:
			found = found || node.Op == token.ARROW
		case *ast.SelectorExpr:
			found = found || usesChannels(p, node.Sel.Name, visited)
		}
	})
	return found
}

// traceCompactions passes on the index of Snapshot. Until 2020 students named that method, so its parameters identify it.
func traceCompactions(p *goPackage) {
	for _, s := range p.sources {
		each(s.tree, func(method *ast.FuncDecl) {
			name, typeName := receiver(method)
			if typeName != "Raft" || name == "" || method.Body == nil || !method.Name.IsExported() {
				return
			}
			byType := map[string][]*ast.Ident{}
			for _, field := range method.Type.Params.List {
				byType[s.textOf(field.Type)] = append(byType[s.textOf(field.Type)], field.Names...)
			}
			if index := byType["int"]; len(index) == 1 && index[0].Name != "_" && len(byType["[]byte"]) > 0 {
				s.insert(method.Body.Lbrace+1, "%s.Compacting(%s, %s);", s.use("labtrace"), name, index[0])
			}
		})
	}
}

// traceUnlocks passes the Raft to labtrace after each Unlock in a function that has one at hand.
func traceUnlocks(p *goPackage) {
	for _, s := range p.sources {
		each(s.tree, func(function *ast.FuncDecl) {
			name, typeName := receiver(function)
			eachStatement(function, func(statement ast.Stmt) {
				unlock := unlockIn(statement)
				if unlock == nil {
					return
				}
				owner := name
				if typeName != "Raft" || name == "" {
					if owner = ownerOf(s, unlock); owner == "" {
						return
					}
				}
				if _, isDeferred := statement.(*ast.DeferStmt); isDeferred {
					s.insert(statement.Pos(), "defer %s.Unlocked(%s);", s.use("labtrace"), owner)
				} else {
					s.insert(statement.End(), ";%s.Unlocked(%s)", s.use("labtrace"), owner)
				}
			})
		})
	}
}

// unlockIn returns `x.Unlock` of the statements `x.Unlock()` and `defer x.Unlock()`.
func unlockIn(statement ast.Stmt) *ast.SelectorExpr {
	var call *ast.CallExpr
	switch statement := statement.(type) {
	case *ast.DeferStmt:
		call = statement.Call
	case *ast.ExprStmt:
		call, _ = statement.X.(*ast.CallExpr)
	}
	if call != nil {
		if method, ok := call.Fun.(*ast.SelectorExpr); ok && method.Sel.Name == "Unlock" {
			return method
		}
	}
	return nil
}

// ownerOf returns `a.rf` of `a.rf.mu.Unlock`, if `a` is a local variable. labtrace ignores what is no Raft.
func ownerOf(s *source, unlock *ast.SelectorExpr) string {
	lock, ok := unlock.X.(*ast.SelectorExpr)
	if !ok || strings.ContainsAny(s.textOf(lock.X), "(\n") {
		return ""
	}
	if first := firstName(lock.X); first == nil || first.Obj == nil {
		return ""
	}
	return s.textOf(lock.X)
}

// tracePersister reports saves, and the copy that the tester makes when it crashes a server.
func tracePersister(p *goPackage) {
	for _, s := range p.sources {
		each(s.tree, func(method *ast.FuncDecl) {
			name, typeName := receiver(method)
			switch {
			case typeName != "Persister" || name == "" || method.Body == nil:
			case strings.Contains(method.Name.Name, "Save"):
				s.insert(method.Body.Lbrace+1, "defer %s.Saved(%s);", s.use("labtrace"), name)
			case method.Name.Name == "Copy" || method.Name.Name == "Checkpoint":
				s.insert(method.Body.Lbrace+1, "%s.Copying(%s);", s.use("labtrace"), name)
			}
		})
	}
}
