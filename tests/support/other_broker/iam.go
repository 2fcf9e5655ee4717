package main

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net/url"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Short, so that every client of a test authenticates again.
const sessionMillis = 3000

func sign(key []byte, text string) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(text))
	return mac.Sum(nil)
}

// A token of MSK is a URL with AWS's Signature Version 4, in base64. Nothing requests that URL.
func isSigned(token string) bool {
	text, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil {
		return false
	}
	u, err := url.Parse(string(text))
	if err != nil {
		return false
	}
	query := u.Query()
	signature := query.Get("X-Amz-Signature")
	query.Del("X-Amz-Signature")
	query.Del("User-Agent")
	_, scope, _ := strings.Cut(query.Get("X-Amz-Credential"), "/")
	key := []byte("AWS4" + *iamSecret)
	for part := range strings.SplitSeq(scope, "/") {
		key = sign(key, part)
	}
	request := fmt.Appendf(nil, "GET\n/\n%s\nhost:%s\n\nhost\n%x", query.Encode(), u.Host, sha256.Sum256(nil))
	signed := fmt.Sprintf("AWS4-HMAC-SHA256\n%s\n%s\n%x", query.Get("X-Amz-Date"), scope, sha256.Sum256(request))
	return signature == hex.EncodeToString(sign(key, signed))
}

func handshake(request *kmsg.SASLHandshakeRequest) kmsg.Response {
	response := request.ResponseKind().(*kmsg.SASLHandshakeResponse)
	response.SupportedMechanisms = []string{"OAUTHBEARER"}
	if request.Mechanism != "OAUTHBEARER" {
		response.ErrorCode = kerr.UnsupportedSaslMechanism.Code
	}
	return response
}

// The principal comes from the token, so a message that names one is refused.
func authenticate(request *kmsg.SASLAuthenticateRequest) kmsg.Response {
	response := request.ResponseKind().(*kmsg.SASLAuthenticateResponse)
	response.SessionLifetimeMillis = sessionMillis
	token, found := strings.CutPrefix(string(request.SASLAuthBytes), "n,,\x01auth=Bearer ")
	if !found || !isSigned(strings.TrimSuffix(token, "\x01\x01")) {
		response.ErrorCode = kerr.SaslAuthenticationFailed.Code
		response.ErrorMessage = kmsg.StringPtr("Access denied")
	}
	return response
}
