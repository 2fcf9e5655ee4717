#!/bin/bash
# The recipe for MSK's IAM in docs/guides/authentication.md, with AWS's signer and made-up keys. A broker of the test
# checks the signature; it has no TLS. Nothing goes to AWS.
# Covers: src/kafka/oauth/ tests/support/other_broker/
set -uo pipefail
# shellcheck source=tests/live/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/live/external/other_broker_lib.sh
. "$here/other_broker_lib.sh"

libraries=$("$top/tests/data/applications/libraries.sh" "${LIBRARIES:-}" msk) || exit 3
unset "${!AWS_@}"
export PYTHONPATH=$libraries/msk AWS_EC2_METADATA_DISABLED=true
export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null BOTO_CONFIG=/dev/null
# A role's session token makes the signed token several kilobytes long.
printf -v AWS_SESSION_TOKEN 'made/up+%02000d=' 0
export AWS_ACCESS_KEY_ID=MADEUP AWS_SECRET_ACCESS_KEY=made-up-secret AWS_SESSION_TOKEN

other_broker_up -iam-secret "$AWS_SECRET_ACCESS_KEY"
sed -n '/^## Use IAM/,$p' "$top/docs/guides/authentication.md" |
	awk '/^```/ { fences++; next } fences == 1' | sed s/SASL_SSL/SASL_PLAINTEXT/ >iam.properties

measure signed watch "$bootstrap" --client-config iam.properties -vv --for 7s --max-outage 3s
passes
leaves_nothing
check "no file has the key or a token" lacks grep -rqE "$AWS_SECRET_ACCESS_KEY|$(printf https://kafk | base64)" signed signed.out signed.err

AWS_SECRET_ACCESS_KEY=another-secret
check "a token of another key is refused" refused 'refuses the token' watch "$bootstrap" --client-config iam.properties --for 1s
