package discovery

import (
	"context"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/transfer"
)

func transferKeys(ctx context.Context, q *query) error {
	server, user := q.value("server_id"), q.value("user_name")
	out, err := transferAPI(q.session).DescribeUser(ctx, &transfer.DescribeUserInput{ServerId: &server, UserName: &user})
	if err != nil || out.User == nil {
		return err
	}
	for _, key := range out.User.SshPublicKeys {
		if slices.Equal(keyMaterial(aws.ToString(key.SshPublicKeyBody)), keyMaterial(q.value("body"))) {
			q.add(server + "/" + user + "/" + aws.ToString(key.SshPublicKeyId))
		}
	}
	return nil
}

// keyMaterial returns the algorithm and data of an OpenSSH public key, without its comment.
func keyMaterial(key string) []string {
	fields := strings.Fields(key)
	return fields[:min(len(fields), 2)]
}
