#!/usr/bin/env bash
# Users of an OpenID Connect issuer, and another issuer for the cluster's own tokens.
# shellcheck source=tests/e2e/lab.sh
. "$(dirname "$0")/../lab.sh"
lab_m1
ISSUER=https://127.0.0.1:9443 DIR=$WORK/issuer PROGRAM=$here/tests/e2e/oidc_issuer.py
mkdir -p "$DIR/keys" "$DIR/other"
ec_key() { openssl genpkey -algorithm EC -pkeyopt "ec_paramgen_curve:$1" -out "$DIR/$2.pem"; } # CURVE NAME
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$DIR/tls.key" -out "$DIR/tls.crt" \
    -subj /CN=issuer -addext subjectAltName=IP:127.0.0.1 2> /dev/null
openssl genrsa -out "$DIR/keys/rsa.pem" 2048 2> /dev/null
ec_key P-256 keys/ec; ec_key P-521 keys/large; ec_key P-256 other/ec; ec_key P-384 other/next
issuer_entry() { # URL, and whether its certificate is trusted
    cat <<END
- issuer:
    url: $1
    audiences: [troupe]
    certificateAuthority: "$([ "$2" = no ] || sed -z 's/\n/\\n/g' "$DIR/tls.crt")"
  claimMappings:
    username: {claim: sub, prefix: "sso:"}
    groups: {expression: "claims.?teams.orValue([]).map(t, 'sso:' + t)"}
    uid: {claim: sub}
    extra: [{key: example.com/tenant, valueExpression: "'blue'"}]
  userValidationRules: [{expression: "user.username != 'sso:mallory'", message: this user is locked}]
END
}
{
    printf 'apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n'
    printf 'anonymous: {enabled: true, conditions: [{path: /readyz}]}\njwt:\n'
    issuer_entry $ISSUER yes; issuer_entry $ISSUER/silent yes; issuer_entry $ISSUER/foreign yes; issuer_entry $ISSUER/untrusted no
    issuer_entry $ISSUER/slow yes
} > "$WORK/authentication.yaml"
echo 't-admin,admin,1,"system:masters"' > "$WORK/tokens"
printf 'kind: Gateway\ntokenFile: %s\nauthenticationConfig: %s\n' "$WORK/tokens" "$WORK/authentication.yaml" > "$WORK/m1/config/gateway.yaml"

api() { # TOKEN PATH [CURL OPTIONS…]: prints the code and the body in one line
    on m1 curl -ski -m 60 ${1:+-H "Authorization: Bearer $1"} "https://127.0.0.1:6443$2" -H "Content-Type: application/json" "${@:3}" | tr -d '\r\n '
}
answers() { local code=$1; shift; api "$@" | grep -q "^HTTP/2$code"; } # CODE TOKEN PATH…
token() { # KEY ALGORITHM [USER] [ISSUER]
    python3 "$PROGRAM" sign "$DIR/$1.pem" "$2" \
        "{\"iss\":\"${4:-$ISSUER}\",\"aud\":\"troupe\",\"exp\":$((EPOCHSECONDS + 3600)),\"sub\":\"${3:-anna}\",\"teams\":[${TEAMS:-}\"devs\"]}"
}
logged() { grep -rqE "$1" --include='*.log' "$WORK/m1"; }
PODS=/api/v1/namespaces/default/pods
ACCOUNT=/api/v1/namespaces/default/serviceaccounts/default

# ---- the issuer is down
check "troupe up starts a cluster" m1_up
await 60 answers 200 t-admin $ACCOUNT
anna=$(token keys/rsa RS256)
check "without keys a token gets 401" answers 401 "$anna" $PODS
check "and the log has the cause" logged "keys of issuer $ISSUER cannot be fetched: .*refused"
check "anonymous requests are served on the listed paths" answers 200 '' /readyz
check "and on no other" answers 401 '' /version

# ---- it is up
on m1 python3 "$PROGRAM" serve "$DIR" 9443 2> /dev/null & JOBS+=($!)
await 60 answers 403 "$anna" $PODS
check_text "claims become a user" \
    '"username":"sso:anna","uid":"anna","groups":\["sso:devs","system:authenticated"\],"extra":\{"example.com/tenant":\["blue"\]' \
    "$(api "$anna" /apis/authentication.k8s.io/v1/selfsubjectreviews -d '{}')"
ctl create rolebinding devs --clusterrole=view --group=sso:devs > /dev/null
await 60 answers 200 "$anna" $PODS
check "the user cannot act as another one" answers 403 "$anna" $PODS -H 'Impersonate-User: admin'
for pair in rsa:RS512 rsa:PS256 ec:ES256 large:ES512; do
    check "${pair#*:} is accepted" answers 200 "$(token "keys/${pair%:*}" "${pair#*:}")" $PODS
done
large=$(TEAMS=$(seq -f '"%036.0f",' 800 | tr -d '\n') token keys/ec ES256)
check "a token with 800 groups and 40 KiB is accepted" answers 200 "$large" $PODS
check_text "also with HTTP/1.1" '^HTTP/1.1200' "$(api "$large" $PODS --http1.1)"
check "another key with the same name is not" answers 401 "$(token other/ec ES256)" $PODS
check "nor a token without a signature" answers 401 "$(token keys/rsa none)" $PODS
mallory=$(token keys/rsa RS256 mallory)
check "nor other claims under a good signature" answers 401 "$(token keys/rsa RS256 bert | cut -d. -f1,2).${anna##*.}" $PODS
is_locked() { answers 401 "$mallory" $PODS && logged 'a rule failed: this user is locked'; }
check "a rule refuses a user, and the log has its message" await 60 is_locked

review() { api t-admin /apis/authentication.k8s.io/v1/tokenreviews -d "{\"spec\":{\"token\":\"$1\"${2:+,\"audiences\":[\"$2\"]}}}"; } # TOKEN [AUDIENCE]
check_text "a TokenReview names the user" '"authenticated":true,"user":\{"username":"sso:anna","uid":"anna","groups":\["sso:devs",.*"blue"' "$(review "$anna")"
check_text "also one of the token file" '"authenticated":true,"user":\{"username":"admin","uid":"1"' "$(review t-admin)"
check_text "but not for another audience" '"status":\{"user":\{\},"error"' "$(review "$anna" vault)"
check_text "and not a user that a rule refuses" '"status":\{"user":\{\},"error"' "$(review "$mallory")"

# ---- keys change
mv "$DIR/other/next.pem" "$DIR/keys"; mv "$DIR/keys/rsa.pem" "$DIR/other"
check "the first token of a new key is accepted" answers 200 "$(token keys/next ES384)" $PODS
check "a withdrawn key is not" answers 401 "$anna" $PODS

ec_key P-256 keys/last
check_text "a TokenReview waits for a new key, too" '"username":"sso:anna"' "$(review "$(token keys/last ES256)")"

# ---- issuers that do not work
for pair in 'silent:timed out' 'foreign:the document is that of' 'untrusted:certificate'; do
    url=$ISSUER/${pair%:*}
    check "issuer ${pair%:*} is in the log" await 60 logged "keys of issuer $url cannot be fetched: .*${pair#*:}"
    check "and its tokens get 401" answers 401 "$(token keys/ec ES256 anna "$url")" $PODS
done
check "a slow issuer works" await 60 answers 200 "$(token keys/ec ES256 anna $ISSUER/slow)" $PODS
check "other users are served meanwhile" answers 200 "$(token keys/ec ES256)" $PODS

# ---- the cluster's own issuer
own_token() { api t-admin $ACCOUNT/token -d '{}' | sed 's/.*"token":"\([^"]*\)".*/\1/'; }
claims_of() { cut -d. -f2 <<< "$1" | tr _- /+ | base64 -d 2> /dev/null; }
restart_with() { # ISSUER
    troupe m1 down --run-dir "$WORK/m1/run" > /dev/null
    printf 'kind: ApiServer\nserviceAccountIssuer: %s\n' "$1" > "$WORK/m1/config/apiserver.yaml"
    # shellcheck disable=SC2119
    m1_up > /dev/null && await 60 answers 200 t-admin $ACCOUNT
}
first=$(own_token)
echo 'serviceAccountJwksURI: https://keys.example/jwks' >> "$WORK/m1/config/gateway.yaml"
restart_with https://one.example
second=$(own_token)
check_text "new tokens name the configured issuer" '"iss":"https://one.example"' "$(claims_of "$second")"
check_text "and so does the discovery document" '"issuer":"https://one.example","jwks_uri":"https://keys.example/jwks"' \
    "$(api t-admin /.well-known/openid-configuration)"
restart_with https://two.example
check "tokens of the default issuer keep working" await 60 answers 200 "$first" /api
check "and those of an earlier one" answers 200 "$second" /api
check "and new ones work" answers 200 "$(own_token)" /api
