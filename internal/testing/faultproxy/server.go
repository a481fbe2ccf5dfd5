package faultproxy

import (
	"io"
	"net/http"
)

// ReadCall decodes a request, for a server that responds in place of AWS.
func ReadCall(r *http.Request) (Call, error) {
	body, err := io.ReadAll(r.Body)
	return name(r, inflate(r.Header, body)), err
}

// WriteError responds with an error in the format of the call's service.
func (c Call) WriteError(w http.ResponseWriter, status int, code, message string) {
	a, err := failed(c, func(Call) (int, string, string) { return status, code, message })
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	a.write(w, c.Method)
}
