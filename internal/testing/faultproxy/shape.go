package faultproxy

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"net/http"

	"github.com/tofu-estate/terraform-provider-estate/internal/aws/permissions"
)

// requestID is the request id of every answer that the proxy makes itself.
const requestID = "fa017000-0000-4000-8000-000000000000"

// wireError is an error as XML has it.
type wireError struct {
	Code    string
	Message string
}

// failed writes an error in the shape of the call's service.
func failed(c Call, failure func(Call) (status int, code, message string)) (*answer, error) {
	status, code, message := failure(c)
	a := &answer{status: status, header: http.Header{"X-Amzn-Requestid": {requestID}, "Content-Type": {"text/xml"}}}
	var err error
	switch c.protocol {
	case ec2Query:
		a.body, err = xml.Marshal(struct {
			XMLName   xml.Name  `xml:"Response"`
			Error     wireError `xml:"Errors>Error"`
			RequestID string    // sic: other services write RequestId
		}{Error: wireError{code, message}, RequestID: requestID})
	case query, restXML:
		a.body, err = xml.Marshal(struct {
			XMLName   xml.Name `xml:"ErrorResponse"`
			Error     wireError
			RequestID string `xml:"RequestId"`
		}{Error: wireError{code, message}, RequestID: requestID})
	case s3XML:
		if c.Method != http.MethodHead { // clients then have the status alone to go by
			a.body, err = xml.Marshal(struct {
				XMLName xml.Name `xml:"Error"`
				wireError
			}{wireError: wireError{code, message}})
		}
	default:
		a.header.Set("Content-Type", "application/x-amz-json-1.1")
		a.header.Set("X-Amzn-Errortype", code)
		a.body, err = json.Marshal(map[string]string{"__type": code, "message": message})
	}
	return a, err
}

// denial is what each service says when no policy allows a call.
func denial(c Call) (status int, code, message string) {
	message = fmt.Sprintf("User: arn:aws:iam::123456789012:user/%s is not authorized to perform: %s on resource: * because no "+
		"identity-based policy allows the %[2]s action", c.AccessKey, permissions.Action(c.Service, c.Action))
	switch c.protocol {
	case ec2Query:
		return http.StatusForbidden, "UnauthorizedOperation", "You are not authorized to perform this operation. " + message
	case query, restXML, s3XML:
		return http.StatusForbidden, "AccessDenied", message
	case jsonRPC:
		return http.StatusBadRequest, "AccessDeniedException", message
	}
	return http.StatusForbidden, "AccessDeniedException", message
}

// throttling is what each service says to who calls too often.
func throttling(c Call) (status int, code, message string) {
	switch c.protocol {
	case ec2Query:
		return http.StatusServiceUnavailable, "RequestLimitExceeded", "Request limit exceeded."
	case s3XML:
		return http.StatusServiceUnavailable, "SlowDown", "Please reduce your request rate."
	case query, restXML:
		return http.StatusBadRequest, "Throttling", "Rate exceeded"
	case restJSON:
		return http.StatusTooManyRequests, "TooManyRequestsException", "Rate exceeded"
	}
	return http.StatusBadRequest, "ThrottlingException", "Rate exceeded"
}
