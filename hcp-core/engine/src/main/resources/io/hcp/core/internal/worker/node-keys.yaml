# Gives a node that kubeadm has joined the present authorities and, if asked to, a new client certificate. No key leaves the node.
apiVersion: v1
kind: ConfigMap
metadata: {name: ${name}, namespace: kube-system}
data:
  ${key}: |
    set -eu
    umask 077
    conf=/etc/kubernetes/kubelet.conf
    ca=/etc/kubernetes/pki/ca.crt
    current=/var/lib/kubelet/pki/kubelet-client-current.pem
    bundle=${authorities}
    fail() { echo "$1" >&2; exit 1; }
    edit() { printf '%s\n' "$@" >$conf.sed; sed -E -f $conf.sed $conf >$conf.new; rm $conf.sed; sync $conf.new; mv $conf.new $conf; }
    pem() { sed -n "/BEGIN.*$1/,/END.*$1/p" $current | base64 | tr -d '\n'; }

    grep -q 'certificate-authority-data:' $conf || fail "$conf is not as kubeadm writes it"
    echo $bundle | base64 -d >$ca.new; chmod 644 $ca.new; sync $ca.new; mv $ca.new $ca
    edit "s|certificate-authority-data:.*|certificate-authority-data: $bundle|"
    ${renew} || exit 0

    # A kubelet that finds its certificate only in its kubeconfig works with it, and requests the next one at once.
    if [ -e $current ]; then
      edit "s|client-certificate(-data)?:.*|client-certificate-data: $(pem CERTIFICATE)|" "s|client-key(-data)?:.*|client-key-data: $(pem KEY)|"
      rm $current
    fi
    old=$(sed -n 's|.*client-certificate-data: ||p' $conf)
    [ -n "$old" ] || fail "$current is missing"
    if [ -d /run/systemd/system ]; then systemctl restart kubelet; else kill $(pidof kubelet); fi
    waited=0
    until [ -e $current ] && [ "$(pem CERTIFICATE)" != "$old" ]; do
      waited=$((waited + 1))
      [ $waited -le 120 ] || fail "the kubelet got no new certificate: see rotateCertificates, and its CertificateSigningRequest"
      sleep 1
    done
    edit "s|client-certificate-data:.*|client-certificate: $current|" "s|client-key-data:.*|client-key: $current|"
