#!/usr/bin/env bash
# If kubectl run cannot attach, it warns that it is "falling back to streaming logs". It then requests the log without
# follow=true, so it prints only what the container has written until then, and exits with 0. A script with -it and no terminal
# gets there with containerd, and loses the rest of the output. Start the Pod first, and use kubectl exec or kubectl logs -f.
#
# The server here is a stand-in that refuses the attach, and sends a second line to those who follow the log.
#
# needs: micromamba, python3
set -euo pipefail
version=1.34.3

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q --override-channels -c conda-forge -p "$work/kubernetes" "kubernetes-client=$version" >/dev/null

cat > fallback.py <<'PYTHON'
import http.server, json, os, subprocess, sys, threading, urllib.parse

POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "job", "namespace": "default", "resourceVersion": "1"},
       "spec": {"containers": [{"name": "job", "image": "job"}]},
       "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
DOCUMENTS = {
    "/api": {"kind": "APIVersions", "versions": ["v1"]},
    "/apis": {"kind": "APIGroupList", "groups": []},
    "/api/v1": {"kind": "APIResourceList", "groupVersion": "v1",
                "resources": [{"name": "pods", "kind": "Pod", "namespaced": True, "verbs": ["create", "get", "list"]}]},
    "/api/v1/namespaces/default/pods/job": POD,
    "/api/v1/namespaces/default/pods": {"apiVersion": "v1", "kind": "PodList", "metadata": {"resourceVersion": "1"}, "items": [POD]},
}


class Server(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        url = urllib.parse.urlparse(self.path)
        if url.path.endswith("/log"):
            self.respond(200, "early\nlate\n" if "follow=true" in url.query else "early\n")
        elif url.path in DOCUMENTS and "watch=true" not in url.query:
            self.respond(200, json.dumps(DOCUMENTS[url.path]))
        else:
            self.respond(500, "refused")

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.respond(*((201, json.dumps(POD)) if urllib.parse.urlparse(self.path).path.endswith("/pods") else (500, "refused")))

    def respond(self, code, body):
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *arguments):
        pass


def kubectl(*arguments):
    return subprocess.run(["kubernetes/bin/kubectl", f"--server=http://127.0.0.1:{server.server_port}", *arguments],
                          env={"HOME": os.getcwd()}, capture_output=True, text=True, timeout=60)


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Server)
threading.Thread(target=server.serve_forever, daemon=True).start()
followed = kubectl("logs", "--follow", "job")
run = kubectl("run", "job", "--image=job", "--attach")
warned = "falling back to streaming logs" in run.stderr
print(kubectl("version", "--client").stdout.splitlines()[0])
print("Expected: both lines each time.")
print("  kubectl logs --follow:", followed.stdout.split())
print("  kubectl run --attach: ", run.stdout.split(), f"exit code {run.returncode},", "with the warning" if warned else run.stderr)
same = followed.stdout.split() == ["early", "late"] and run.stdout.split() == ["early"] and warned and run.returncode == 0
print("kubectl behaves as described." if same else "CHANGED: kubectl does not behave as described.")
sys.exit(0 if same else 1)
PYTHON
python3 fallback.py
