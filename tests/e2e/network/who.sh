# who - web servers that say which pod answers and which client it sees. Sourced after lab.sh.
# shellcheck shell=bash

# Prints a pod with the label app=APP. On port 8080 it answers "NAME CLIENT-ADDRESS".
who_pod() { # NAME APP NODE
    cat << Y
kind: Pod
apiVersion: v1
metadata: {name: $1, labels: {app: $2}}
spec:
  nodeName: $3
  terminationGracePeriodSeconds: 0
  containers:
  - name: main
    image: busybox
    command:
    - sh
    - -c
    - |
      mkdir -p /www/cgi-bin && cd /www/cgi-bin
      printf '#!/bin/sh\necho; echo $1 \$REMOTE_ADDR | sed "s/::ffff://; s/[][]//g"\n' > index.cgi
      chmod +x index.cgi && exec httpd -f -p 8080 -h /www
    readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
---
Y
}
# Creates or changes a service in front of the pods app=who. FIELDS are further ones of its spec.
who_service() { # NAME PORT [FIELDS]
    ctl apply -f - > /dev/null <<< "{kind: Service, apiVersion: v1, metadata: {name: $1},
        spec: {selector: {app: who}, ports: [{port: $2, targetPort: 8080}], ${3:-}}}"
}
field_of() { ctl get "$1" -o "jsonpath={$2}"; } # KIND/NAME PATH
# FROM is `lan`, a host or `pod/NAME`. A pod asks once.
who_ask() { # FROM ADDRESS:PORT [SECONDS [TIMES]]
    local limit=${3:-$(limit_s 2)} urls=()
    while [ ${#urls[@]} -lt "${4:-1}" ]; do urls+=("http://$2/"); done
    case $1 in
    lan) from_lan curl -gfsS --fail-early -m "$limit" "${urls[@]}" ;;
    pod/*) ctl exec "${1#pod/}" -- timeout "$limit" wget -q -O - "${urls[0]}" ;;
    *) on "$1" curl -gfsS --fail-early -m "$limit" "${urls[@]}" ;;
    esac
}
# The request has a short limit, because its packets may be dropped until the rules are there.
who_says() { [[ $(who_ask "$1" "$2" 1) =~ ^$3$ ]]; } # FROM ADDRESS:PORT REGEX
# Prints the names of the pods that answer 30 requests.
who_answers() { { who_ask "$1" "$2" "${3:-}" 30 || echo failed; } | cut -d' ' -f1 | sort -u | xargs; } # FROM ADDRESS:PORT
who_are() { [ "$(who_answers "$1" "$2" 1)" = "$3" ]; } # FROM ADDRESS:PORT NAMES
who_refuses() { who_ask "$1" "$2"; [ $? = 7 ]; }
who_drops() { who_ask "$1" "$2" 1; [ $? = 28 ]; }
