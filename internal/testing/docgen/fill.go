package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// fillGuide puts generated texts into a guide that tfplugindocs has rendered into the directory pages.
func fillGuide(pages, name string, fills map[string]string) error {
	path := filepath.Join(pages, "guides", name)
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	page, err := fill(string(text), fills)
	if err != nil {
		return fmt.Errorf("filling %s: %w", name, err)
	}
	return os.WriteFile(path, []byte(page), 0o600)
}

// fill replaces each key of fills, which is a comment that the page must have exactly once, with its text.
func fill(page string, fills map[string]string) (string, error) {
	for mark, text := range fills {
		if strings.Count(page, mark) != 1 {
			return "", fmt.Errorf("the template should contain %s once", mark)
		}
		page = strings.Replace(page, mark, strings.TrimSpace(text), 1)
	}
	return page, nil
}
