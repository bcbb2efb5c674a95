package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// addedFolder holds our packages within the lab's module.
const addedFolder = "raftsimadded"

var moduleLine = regexp.MustCompile(`(?m)^\s*module\s+"?([^\s"]+)`)

// module is the lab's code and the changes to it.
type module struct {
	root, name string
	// added is the folder with the code to add.
	added    string
	packages []*goPackage
	// files are whole files by path. An empty one is removed.
	files map[string]string
}

type goPackage struct {
	folder  string
	sources []*source
}

// readModule reads the module of goMod, or else the lab around the working directory. Outside both, it is empty.
func readModule(goMod, added string) (*module, error) {
	m := &module{added: added, files: map[string]string{}}
	text, _ := os.ReadFile(goMod)
	if line := moduleLine.FindSubmatch(text); line != nil {
		m.root, m.name = filepath.Dir(goMod), string(line[1])
	} else if m.root, m.name = labAroundHere(), "lab"; m.root != "" {
		// Until 2020 the labs had no go.mod. Go treats such code as version 1.20.
		m.files[filepath.Join(m.root, "go.mod")] = "module lab\n\ngo 1.20\n"
	} else {
		return m, nil
	}
	if err := filepath.WalkDir(m.root, m.readFolder); err != nil {
		return nil, err
	}
	m.completeImports()
	return m, nil
}

func labAroundHere() string {
	folder, _ := os.Getwd()
	for !exists(filepath.Join(folder, "labrpc")) {
		if folder == filepath.Dir(folder) {
			return ""
		}
		folder = filepath.Dir(folder)
	}
	return folder
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func (m *module) readFolder(folder string, entry fs.DirEntry, err error) error {
	if err != nil || folder != m.root && !entry.IsDir() {
		return nil
	}
	name := entry.Name()
	isIgnored := name[0] == '.' || name[0] == '_' || name == "vendor" || name == "testdata" || name == "node_modules"
	if folder != m.root && (isIgnored || exists(filepath.Join(folder, "go.mod"))) {
		return fs.SkipDir
	}
	p := &goPackage{folder: folder}
	files, _ := os.ReadDir(folder)
	for _, file := range files {
		if name := file.Name(); strings.HasSuffix(name, ".go") && name[0] != '.' && name[0] != '_' {
			if s := readSource(filepath.Join(folder, name)); s != nil {
				p.sources = append(p.sources, s)
			}
		}
	}
	if len(p.sources) > 0 {
		m.packages = append(m.packages, p)
	}
	return nil
}

// completeImports turns "../labrpc" and "labrpc", which modules do not allow, into full paths.
func (m *module) completeImports() {
	for _, p := range m.packages {
		for _, s := range p.sources {
			for _, spec := range s.tree.Imports {
				imported, _ := strconv.Unquote(spec.Path.Value)
				if strings.HasPrefix(imported, ".") {
					s.replace(spec.Path, strconv.Quote(path.Join(m.importPath(p.folder), imported)))
				} else if m.packageAt(m.name+"/"+imported) != nil && isLabPackage(imported) {
					s.replace(spec.Path, strconv.Quote(m.name+"/"+imported))
				}
			}
		}
	}
}

// isLabPackage lists the names, because a folder may also have the name of a standard package.
var isLabPackage = regexp.MustCompile(`^(labrpc|labgob|raft|kvraft|shardmaster|shardkv|linearizability|porcupine|models)$`).MatchString

func (m *module) importPath(folder string) string {
	relative, _ := filepath.Rel(m.root, folder)
	return path.Join(m.name, filepath.ToSlash(relative))
}

func (m *module) packageAt(importPath string) *goPackage {
	for _, p := range m.packages {
		if m.importPath(p.folder) == importPath {
			return p
		}
	}
	return nil
}

// function finds a function, or a method of the type typeName, outside the tests.
func (p *goPackage) function(typeName, name string) (*source, *ast.FuncDecl) {
	for _, s := range p.sources {
		for _, declaration := range s.tree.Decls {
			if f, ok := declaration.(*ast.FuncDecl); ok && f.Name.Name == name && f.Body != nil && !s.isTest() {
				if _, found := receiver(f); found == typeName {
					return s, f
				}
			}
		}
	}
	return nil, nil
}

// structType finds the declaration of a struct.
func (p *goPackage) structType(name string) (in *source, found *ast.StructType) {
	for _, s := range p.sources {
		if object := s.tree.Scope.Lookup(name); object != nil && object.Kind == ast.Typ {
			if found, ok := object.Decl.(*ast.TypeSpec).Type.(*ast.StructType); ok {
				return s, found
			}
		}
	}
	return nil, nil
}

// add copies the files of one of our folders. In them, "lab/" is the lab at labPath and "added/" holds our packages.
func (m *module) add(name, to, labPath string) {
	imports := strings.NewReplacer("\t\"lab/", "\t\""+labPath+"/", "\t\"added/", "\t\""+m.name+"/"+addedFolder+"/")
	files, _ := os.ReadDir(filepath.Join(m.added, name))
	for _, file := range files {
		text, _ := os.ReadFile(filepath.Join(m.added, name, file.Name()))
		// The lab's go.mod may name an older version of the language.
		m.files[filepath.Join(to, "raftsim_"+file.Name())] = "//go:build go1.22\n\n" + imports.Replace(string(text))
	}
}

func (m *module) writeOverlay(out string) error {
	if m.root != "" {
		for _, name := range []string{"labtime", "quickgob", "raftstate", "labtrace"} {
			m.add(name, filepath.Join(m.root, addedFolder, name), m.name)
		}
	}
	for _, p := range m.packages {
		for _, s := range p.sources {
			if _, isReplaced := m.files[s.path]; len(s.edits) > 0 && !isReplaced {
				m.files[s.path] = s.edited(m.name + "/" + addedFolder)
			}
		}
	}
	if err := os.MkdirAll(out, 0o777); err != nil {
		return err
	}
	replace := map[string]string{}
	for original, text := range m.files {
		if replace[original] = ""; text != "" {
			replace[original] = filepath.Join(out, fmt.Sprint(len(replace), "-", filepath.Base(original)))
			if err := os.WriteFile(replace[original], []byte(text), 0o666); err != nil {
				return err
			}
		}
	}
	text, _ := json.Marshal(map[string]any{"Replace": replace})
	return os.WriteFile(filepath.Join(out, "overlay.json"), text, 0o666)
}
