package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// runDaemonsInProcess adapts the tester of 2026, which starts a process per server and calls it over Unix sockets.
// It reports whether the module has such a tester.
func runDaemonsInProcess(m *module) (found bool) {
	for _, tester := range m.packages {
		s, _ := tester.function("", "runDaemon")
		testerPath := m.importPath(tester.folder)
		sockets := m.packageAt(testerPath + "/sockrpc")
		if s == nil || sockets == nil {
			continue
		}
		// The original stays under other names, because its file also declares the tester's flags.
		each(s.tree, func(name *ast.Ident) {
			if name.Name == "runDaemon" || name.Name == "DaemonClnt" {
				s.replace(name, "_"+name.Name)
			}
		})
		for _, replaced := range sockets.sources {
			m.files[replaced.path] = ""
		}
		m.add("sockrpc", sockets.folder, path.Dir(testerPath))
		m.add("tester", tester.folder, path.Dir(testerPath))
		if packageVariable(tester, "rpcc") != "" {
			m.files[filepath.Join(tester.folder, "raftsim_annotator.go")] = fmt.Sprintf("package %s\nfunc init() { _annotator = &rpcc }\n", s.tree.Name)
		}
		if programs := m.packageAt(path.Dir(testerPath) + "/main"); programs != nil {
			for _, program := range programs.sources {
				registerProgram(m, program, testerPath)
			}
		}
		found = true
	}
	if found {
		for _, p := range m.packages {
			watchPackageVariables(p)
		}
	}
	return found
}

// packageVariable returns the text of a variable's declaration, or "".
func packageVariable(p *goPackage, name string) string {
	for _, s := range p.sources {
		if object := s.tree.Scope.Lookup(name); object != nil && object.Kind == ast.Var {
			return s.textOf(object.Decl.(ast.Node))
		}
	}
	return ""
}

// registerProgram finds `InitDaemon(_, pkg.Start)` in a main program, and lets pkg register that function.
func registerProgram(m *module, program *source, testerPath string) {
	each(program.tree, func(call *ast.CallExpr) {
		if !strings.HasSuffix(program.textOf(call.Fun), ".InitDaemon") || len(call.Args) != 2 {
			return
		}
		start, ok := call.Args[1].(*ast.SelectorExpr)
		if !ok {
			return
		}
		name := strings.TrimSuffix(filepath.Base(program.path), ".go")
		for _, spec := range program.tree.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			if p := m.packageAt(imported); p != nil {
				if s, _ := p.function("", start.Sel.Name); s != nil {
					m.files[filepath.Join(p.folder, "raftsim_"+name+"_start.go")] = fmt.Sprintf(
						"package %s\nimport _tester %q\nfunc init() { _tester.InProcessPrograms[%q] = %s }\n", s.tree.Name, testerPath, name, start.Sel)
				}
			}
		}
	})
}

var isForLogging = regexp.MustCompile(`\b(log|slog|zap|logrus|os|io|bufio)\.`).MatchString

// watchPackageVariables reports assignments to labtime. Real processes would each have their own variable.
func watchPackageVariables(p *goPackage) {
	for _, s := range p.sources {
		eachStatement(s.tree, func(statement ast.Stmt) {
			var targets []ast.Expr
			switch statement := statement.(type) {
			case *ast.AssignStmt:
				if statement.Tok != token.DEFINE {
					targets = statement.Lhs
				}
			case *ast.IncDecStmt:
				targets = []ast.Expr{statement.X}
			}
			for _, target := range targets {
				name := firstName(target)
				if name == nil || name.Obj != nil && name.Obj != s.tree.Scope.Lookup(name.Name) {
					continue
				}
				if declaration := packageVariable(p, name.Name); declaration != "" && !isForLogging(declaration) && !isOfCourse(p) {
					s.insert(statement.Pos(), "%s.Assigns(\"%s.%s\");", s.use("labtime"), s.tree.Name, name)
				}
			}
		})
	}
}

// isOfCourse reports whether a package belongs to the tester, whose variables may be shared.
func isOfCourse(p *goPackage) bool {
	name := filepath.Base(p.folder)
	return name == "labgob" || name == "labrpc" || name == "tester1"
}

// firstName returns `a` of `*a.b[c]`.
func firstName(expression ast.Expr) (first *ast.Ident) {
	each(expression, func(name *ast.Ident) {
		if first == nil {
			first = name
		}
	})
	return first
}
