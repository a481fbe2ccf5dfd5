package fakehcp

import (
	"encoding/json"
	"io"
	"net/http"
)

// operations responds to the requests about the state and about runs, and returns nil for others. A run is finished at once.
func (s *Server) operations(r *http.Request, path string) any {
	origin := "http://" + r.Host
	sent, _ := io.ReadAll(r.Body) // a truncated request fails the test that has sent it
	var request struct {
		Data struct {
			Attributes struct {
				State     []byte
				Variables []struct{ Key, Value string }
			}
		}
	}
	_ = json.Unmarshal(sent, &request)
	version := object{"data": resource("state-versions", "sv-1", object{
		"hosted-state-download-url": origin + "/state", "hosted-state-upload-url": origin + "/state", "hosted-json-state-upload-url": origin + "/upload",
	})}
	plan := resource("plans", "plan-1", object{"status": "finished", "has-changes": true, "log-read-url": origin + "/log"})
	switch path {
	case "workspaces/ws-1/current-state-version":
		if s.State != nil {
			return version
		}
	case "workspaces/ws-1/state-versions", "state-versions/sv-1":
		if state := request.Data.Attributes.State; state != nil {
			s.State = state
		}
		return version
	case "/state":
		if r.Method == http.MethodPut {
			s.State = sent
		}
		return s.State
	case "/upload":
		return []byte{}
	case "workspaces/ws-1/configuration-versions", "configuration-versions/cv-1":
		return object{"data": resource("configuration-versions", "cv-1", object{"status": "uploaded", "upload-url": origin + "/upload"})}
	case "runs", "runs/run-1":
		if r.Method == http.MethodPost {
			variables := map[string]string{}
			for _, v := range request.Data.Attributes.Variables {
				variables[v.Key] = v.Value
			}
			s.plan = s.Plan(s.State, variables)
		}
		run := resource("runs", "run-1", object{"status": "planned_and_saved", "has-changes": true, "actions": object{}, "permissions": object{}})
		run["relationships"] = object{"plan": reference("plans", "plan-1"), "workspace": reference("workspaces", "ws-1")}
		return object{"data": run, "included": []object{plan, s.workspace()}}
	case "runs/run-1/run-events":
		return object{"data": []object{}}
	case "plans/plan-1":
		return object{"data": plan}
	case "/log":
		if r.URL.Query().Get("offset") != "0" {
			return []byte{}
		}
		return []byte("\x02The plan is finished.\n\x03") // the markers of a log's start and end
	case "plans/plan-1/json-output":
		return s.plan
	}
	return nil
}
