package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"slices"
	"strings"
)

// source is a Go file with pending edits. No edit adds a line, so stack traces keep their line numbers.
type source struct {
	path, text string
	tree       *ast.File
	edits      []edit
	// uses are the added packages that the edits refer to.
	uses []string
}

type edit struct {
	from, to token.Pos
	text     string
}

// readSource returns nil for a file with errors, which the compiler reports better.
func readSource(path string) *source {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil
	}
	tree, err := parser.ParseFile(token.NewFileSet(), path, text, 0)
	if err != nil {
		return nil
	}
	return &source{path: path, text: string(text), tree: tree}
}

// offset relies on the file being the first in its token.FileSet.
func offset(at token.Pos) int { return int(at) - 1 }

func (s *source) isTest() bool { return strings.HasSuffix(s.path, "_test.go") }

func (s *source) imports(path string) bool {
	return slices.ContainsFunc(s.tree.Imports, func(spec *ast.ImportSpec) bool { return spec.Path.Value == `"`+path+`"` })
}

func (s *source) textOf(node ast.Node) string { return s.text[offset(node.Pos()):offset(node.End())] }

func (s *source) insert(at token.Pos, format string, values ...any) {
	s.edits = append(s.edits, edit{at, at, fmt.Sprintf(format, values...)})
}

func (s *source) replace(node ast.Node, text string) {
	s.edits = append(s.edits, edit{node.Pos(), node.End(), text})
}

// use imports an added package and returns its name in this file.
func (s *source) use(name string) string {
	if !slices.Contains(s.uses, name) {
		s.uses = append(s.uses, name)
	}
	return "_" + name
}

// edited applies the edits. The added packages have import paths under addedPath.
func (s *source) edited(addedPath string) string {
	for _, name := range s.uses {
		s.insert(s.tree.Name.End(), "; import _%s %q", name, addedPath+"/"+name)
	}
	slices.SortStableFunc(s.edits, func(a, b edit) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	var result strings.Builder
	done := 0
	for _, e := range s.edits {
		result.WriteString(s.text[done:offset(e.from)] + e.text)
		done = offset(e.to)
	}
	return result.String() + s.text[done:]
}

// each visits the nodes of one type.
func each[T ast.Node](root ast.Node, visit func(T)) {
	ast.Inspect(root, func(node ast.Node) bool {
		if found, ok := node.(T); ok {
			visit(found)
		}
		return true
	})
}

// eachStatement visits the statements before and after which another one can be inserted.
func eachStatement(root ast.Node, visit func(ast.Stmt)) {
	each(root, func(parent ast.Stmt) {
		var list []ast.Stmt
		switch parent := parent.(type) {
		case *ast.BlockStmt:
			list = parent.List
		case *ast.CaseClause:
			list = parent.Body
		case *ast.CommClause:
			list = parent.Body
		}
		for _, statement := range list {
			visit(statement)
		}
	})
}

// receiver returns the name and type name of a method's receiver, or empty strings.
func receiver(function *ast.FuncDecl) (name, typeName string) {
	if function.Recv == nil || len(function.Recv.List) != 1 {
		return "", ""
	}
	field := function.Recv.List[0]
	each(field.Type, func(part *ast.Ident) { typeName = cmp.Or(typeName, part.Name) })
	if len(field.Names) == 1 && field.Names[0].Name != "_" {
		name = field.Names[0].Name
	}
	return name, typeName
}

// parameters returns the names of a function's parameters.
func parameters(function *ast.FuncDecl) (names []string) {
	for _, field := range function.Type.Params.List {
		for _, name := range field.Names {
			names = append(names, name.Name)
		}
	}
	return names
}
