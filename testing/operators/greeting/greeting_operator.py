#!/usr/bin/env python3
"""A small operator for trying `kaptan explore`. It is correct unless its argument names a bug.

For each Greeting it keeps a ConfigMap with the text, a Secret with a random password, a farewell
and a server if the spec asks for them, and an entry in the namespace `default`, which a finalizer removes.
With $GREETING_SERVER_PORT, a Greeting is done only once its server responds to HTTP on that port.
It needs only Python's standard library, and starts in a tenth of the time of a JVM.
"""
import base64
import contextlib
import http.client
import json
import os
import queue
import re
import secrets
import ssl
import sys
import tempfile
import threading
import time
import traceback
import urllib.parse

BUGS = {
    # The bugs that need a fault, as in the JUnit tests of exploration.
    "generated-name-leak": "cannot tell that creating an object with a generated name succeeded",
    "finalizer-before-cleanup": "removes its finalizer before it has cleaned up",
    "status-before-the-work": "reports that it is done, and then does the work",
    "stale-cache": "concludes from its cache that someone has deleted its ConfigMap",
    "cleanup-on-event": "relies on seeing the deletion, instead of on a finalizer",
    "ignored-conflict": "ignores a conflict when it labels the Greeting",
    "already-exists-is-fatal": "mistakes its own ConfigMap for someone else's",
    "two-writes-one-check": "takes the first of two objects as proof that both exist",
    "new-password-after-error": "replaces a Secret whose creation may have failed",
    "trusts-an-old-cache": "deletes the Secret by its name if the cached Greeting is being deleted",
    "needs-to-see-termination": "deletes the claim of a server's Pod only if it has seen that terminate",
    # One for each further property.
    "ignores-tolerations": "does not pass the server's tolerations on to its Pods",
    "waits-for-ready-pods": "does not update a server whose Pods are not ready",
    "misses-an-edit": "marks the newest generation as done, rather than the one that it has read",
    "keeps-the-farewell": "does not remove the farewell when the spec no longer asks for it",
    "unwatched-children": "does not watch its ConfigMaps and Secrets",
    "write-loop": "writes its status again and again",
    "new-password-on-restart": "keeps in memory whether it has made a password",
    "no-owner": "does not make the Greeting the owner of its Secret",
    "lists-services": "lists Services, which its role does not allow",
    "every-fourth-life": "sometimes leaves out the Secret; counts its starts in the file $GREETING_LIVES",
    "flood": "writes large objects without end",
}
BUG = sys.argv[1] if len(sys.argv) > 1 else None
if BUG is not None and BUG not in BUGS:
    sys.exit("the bugs are:\n" + "\n".join(f"  {name}: {what}" for name, what in BUGS.items()))

GREETINGS, MAPS, SECRETS = "greetings", "configmaps", "secrets"
SETS, PODS, CLAIMS = "statefulsets", "pods", "persistentvolumeclaims"
FINALIZER = "example.com/cleanup"
UNLUCKY = False
if BUG == "every-fourth-life":
    with open(os.environ["GREETING_LIVES"], "a") as lives:
        lives.write(".")
        UNLUCKY = lives.tell() % 4 == 0

work = queue.Queue()
caches = {}
passwords_made, passwords_tried, seen_terminating = set(), set(), set()


class ApiError(Exception):
    def __init__(self, code, message):
        super().__init__(f"{code}: {message}")
        self.code = code


def read_kubeconfig():
    """Returns the server's URL, and a TLS context unless that is plain HTTP, as in JUnit."""
    with open(os.environ["KUBECONFIG"]) as file:
        fields = dict(re.findall(r'(server|[\w-]+-data): "?([^\s"]+)', file.read()))
    server = urllib.parse.urlsplit(fields["server"])
    if server.scheme == "http":
        return server, None
    tls = ssl.create_default_context(cadata=base64.b64decode(fields["certificate-authority-data"]).decode())
    with tempfile.NamedTemporaryFile() as identity:
        identity.write(base64.b64decode(fields["client-certificate-data"]))
        identity.write(base64.b64decode(fields["client-key-data"]))
        identity.flush()
        tls.load_cert_chain(identity.name)
    return server, tls


def connect():
    return http.client.HTTPSConnection(SERVER.netloc, context=TLS) if TLS else http.client.HTTPConnection(SERVER.netloc)


SERVER, TLS = read_kubeconfig()
connection = connect()


def path(resource, namespace=None, name=None):
    root = SERVER.path + {GREETINGS: "/apis/example.com/v1", SETS: "/apis/apps/v1"}.get(resource, "/api/v1")
    return root + (f"/namespaces/{namespace}" if namespace else "") + f"/{resource}" + (f"/{name}" if name else "")


def call(method, url, body=None):
    """Returns None if the object to get or delete does not exist."""
    content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
    try:
        connection.request(method, url, body and json.dumps(body), {"Content-Type": content_type})
        response = connection.getresponse()
        result = json.load(response)
    except (OSError, http.client.HTTPException) as error:
        connection.close()
        raise ApiError(0, error)
    if response.status == 404 and method in ("GET", "DELETE"):
        return None
    if response.status >= 400:
        raise ApiError(response.status, result["message"])
    return result


def key_of(item):
    return item["metadata"]["namespace"], item["metadata"]["name"]


def handle(resource, item, deleted):
    key = key_of(item)
    if deleted:
        caches[resource].pop(key, None)
    else:
        caches[resource][key] = item
    if resource == PODS and "deletionTimestamp" in item["metadata"]:
        seen_terminating.add(key)
    owner = item["metadata"].get("labels", {}).get("greeting")
    if resource == GREETINGS:
        work.put((key, deleted))
    elif owner and BUG not in ("unwatched-children", "stale-cache"):
        work.put((tuple(owner.split(".")), False))


def inform(resource):
    """Lists and watches as client-go does: first from any replica's cache, and again if the watch ends."""
    query = "?resourceVersion=0"
    try:
        while True:
            stream = connect()
            stream.request("GET", path(resource) + query)
            listed = json.load(stream.getresponse())
            keys = {key_of(item) for item in listed["items"]}
            for key, item in list(caches[resource].items()):
                if key not in keys:
                    handle(resource, item, True)
            for item in listed["items"]:
                handle(resource, item, False)
            stream.request("GET", path(resource) + "?watch=true&resourceVersion=" + listed["metadata"]["resourceVersion"])
            for event in map(json.loads, stream.getresponse()):
                if event["type"] != "ERROR":
                    handle(resource, event["object"], event["type"] == "DELETED")
            query = ""
    finally:
        traceback.print_exc()
        os._exit(1)


def watch(resource):
    if resource not in caches:
        caches[resource] = {}
        threading.Thread(target=inform, args=[resource], daemon=True).start()


def child(greeting, name, data, namespace=None, owned=True):
    owner = greeting["metadata"]
    metadata = {"name": name, "namespace": namespace or owner["namespace"],
                "labels": {"greeting": f"{owner['namespace']}.{owner['name']}"}}
    if owned and namespace is None:
        metadata["ownerReferences"] = [
            {"apiVersion": "example.com/v1", "kind": "Greeting", "name": owner["name"], "uid": owner["uid"]}]
    return {"metadata": metadata, "data": data}


def ensure(desired):
    """Creates or updates a ConfigMap."""
    namespace, name = desired["metadata"]["namespace"], desired["metadata"]["name"]
    current = call("GET", path(MAPS, namespace, name))
    if current is None:
        call("POST", path(MAPS, namespace), desired)
    elif current["data"] != desired["data"]:
        call("PUT", path(MAPS, namespace, name), {**current, "data": desired["data"]})


def ensure_password(greeting, namespace, name):
    exists = call("GET", path(SECRETS, namespace, name)) is not None
    if exists and name not in passwords_made and (BUG == "new-password-on-restart" or name in passwords_tried):
        call("DELETE", path(SECRETS, namespace, name))
        exists = False
    if not exists and not UNLUCKY:
        if BUG == "new-password-after-error":
            passwords_tried.add(name)
        password = base64.b64encode(secrets.token_bytes(12)).decode()
        call("POST", path(SECRETS, namespace), child(greeting, name, {"password": password}, owned=BUG != "no-owner"))
    passwords_made.add(name)


def ensure_server(greeting, namespace, name):
    """Keeps a StatefulSet, and deletes the claims of the Pods that it no longer has."""
    watch(SETS)
    watch(PODS)
    server = greeting["spec"]["server"]
    metadata = child(greeting, name, None)["metadata"]
    pod = {"containers": [{"name": "server", "image": server["image"]}], "nodeSelector": server.get("nodeSelector"),
           "tolerations": None if BUG == "ignores-tolerations" else server.get("tolerations")}
    claim = {"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
    spec = {"replicas": server["replicas"], "serviceName": name, "podManagementPolicy": "Parallel", "selector": {"matchLabels": metadata["labels"]},
            "template": {"metadata": {"labels": metadata["labels"]}, "spec": pod}, "volumeClaimTemplates": [claim]}

    def chosen(of):
        template = of["template"]["spec"]
        return of["replicas"], template["containers"][0]["image"], template.get("nodeSelector"), template.get("tolerations")

    current = call("GET", path(SETS, namespace, name))
    if current is None:
        call("POST", path(SETS, namespace), {"metadata": metadata, "spec": spec})
    elif BUG == "waits-for-ready-pods" and current["status"].get("readyReplicas") != current["spec"]["replicas"]:
        return
    elif chosen(current["spec"]) != chosen(spec):
        call("PUT", path(SETS, namespace, name), {**current, "spec": spec})
    for each in call("GET", path(CLAIMS, namespace) + f"?labelSelector=greeting%3D{namespace}.{name}")["items"]:
        pod_name = each["metadata"]["name"].removeprefix("data-")
        if int(pod_name.rpartition("-")[2]) < server["replicas"] or "deletionTimestamp" in each["metadata"]:
            continue
        if (namespace, pod_name) in seen_terminating if BUG == "needs-to-see-termination" else not call("GET", path(PODS, namespace, pod_name)):
            call("DELETE", path(CLAIMS, namespace, each["metadata"]["name"]))


def await_server(greeting, namespace, name, port):
    if call("GET", path("services", namespace, name)) is None:
        metadata = child(greeting, name, None)["metadata"]
        call("POST", path("services", namespace), {"metadata": metadata, "spec": {"clusterIP": "None", "selector": metadata["labels"]}})
    host = f"{name}-0.{name}.{namespace}.svc"
    try:
        with contextlib.closing(http.client.HTTPConnection(host, port, timeout=1)) as server:
            server.request("GET", "/")
            server.getresponse()
    except OSError as error:
        time.sleep(0.3)
        raise ApiError(0, f"cannot connect to {host}: {error}")


def set_status(greeting, text):
    status = {"text": text, "observedGeneration": greeting["metadata"]["generation"]}
    if greeting.get("status") != status or BUG == "write-loop":
        metadata = greeting["metadata"]
        call("PATCH", path(GREETINGS, metadata["namespace"], metadata["name"]) + "/status", {"status": status})


def update(greeting, **metadata):
    own = greeting["metadata"]
    return call("PUT", path(GREETINGS, own["namespace"], own["name"]), {**greeting, "metadata": {**own, **metadata}})


def remove_entry(namespace, name):
    call("DELETE", path(MAPS, "default", f"{namespace}-{name}"))


def finalize(greeting, namespace, name):
    if BUG == "finalizer-before-cleanup":
        update(greeting, finalizers=[])
        remove_entry(namespace, name)
    else:
        remove_entry(namespace, name)
        update(greeting, finalizers=[])


def ensure_children(greeting, namespace, name):
    spec = greeting["spec"]
    created = time.strftime("%a, %d %b %Y %H:%M:%S", time.strptime(greeting["metadata"]["creationTimestamp"], "%Y-%m-%dT%H:%M:%SZ"))
    letter = "\n".join([f"Written on {created}", f"Hello {spec['name']}!"] + ["How are you?"] * 40)
    if BUG == "two-writes-one-check" and call("GET", path(MAPS, namespace, name)):
        return
    ensure(child(greeting, name, {"letter": letter}))
    ensure_password(greeting, namespace, name)
    ensure(child(greeting, f"{namespace}-{name}", {"name": spec["name"]}, namespace="default"))
    if spec.get("farewell"):
        ensure(child(greeting, f"{name}-farewell", {"letter": f"Goodbye {spec['name']}!"}))
    elif BUG != "keeps-the-farewell" and call("GET", path(MAPS, namespace, f"{name}-farewell")):
        call("DELETE", path(MAPS, namespace, f"{name}-farewell"))
    if "server" in spec:
        ensure_server(greeting, namespace, name)
        if "GREETING_SERVER_PORT" in os.environ:
            await_server(greeting, namespace, name, int(os.environ["GREETING_SERVER_PORT"]))
    elif SETS in caches and (namespace, name) in caches[SETS]:
        call("DELETE", path(SETS, namespace, name))


def first_sync(greeting, namespace, name):
    """The bugs in work that is done only once. Returns False if the Greeting has failed."""
    if BUG == "generated-name-leak":
        note = child(greeting, None, {"note": "new"})
        note["metadata"]["generateName"] = f"{name}-note-"
        call("POST", path(MAPS, namespace), note)
    try:
        if BUG == "ignored-conflict":
            update(greeting, labels={"greeted": "yes"})
        if BUG == "already-exists-is-fatal":
            call("POST", path(MAPS, namespace), child(greeting, f"{name}-lock", {"held": "yes"}))
    except ApiError as error:
        if error.code != 409:
            raise
        return BUG == "ignored-conflict"
    return True


def reconcile(namespace, name, deleted):
    if deleted and BUG == "cleanup-on-event":
        return remove_entry(namespace, name)
    if BUG == "trusts-an-old-cache" and "deletionTimestamp" in caches[GREETINGS].get((namespace, name), {}).get("metadata", {}):
        call("DELETE", path(SECRETS, namespace, name))
    greeting = call("GET", path(GREETINGS, namespace, name))
    if greeting is None:
        return
    metadata, status = greeting["metadata"], greeting.get("status", {})
    if "deletionTimestamp" in metadata:
        return finalize(greeting, namespace, name)
    if BUG != "cleanup-on-event" and FINALIZER not in metadata.get("finalizers", []):
        greeting = update(greeting, finalizers=[FINALIZER])
    if status.get("text") in ("lost", "name in use"):
        return
    if BUG in ("status-before-the-work", "misses-an-edit") and status.get("observedGeneration") == metadata["generation"]:
        return
    if not status and not first_sync(greeting, namespace, name):
        return set_status(greeting, "name in use")
    if BUG == "status-before-the-work":
        set_status(greeting, "done")
    if BUG == "stale-cache" and status:
        # Waiting a little for the cache hides the bug, even on a busy machine.
        deadline = time.monotonic() + 0.3
        while (namespace, name) not in caches[MAPS] and time.monotonic() < deadline:
            time.sleep(0.005)
        if (namespace, name) not in caches[MAPS]:
            return set_status(greeting, "lost")
    while BUG == "flood":
        ensure(child(greeting, name, {"letter": secrets.token_hex(400_000)}))
    if BUG == "lists-services":
        with contextlib.suppress(ApiError):  # asking for the platform needs no permission
            call("GET", SERVER.path + "/oapi/v1")
        call("GET", path("services", namespace))
    ensure_children(greeting, namespace, name)
    if BUG == "misses-an-edit":
        greeting = call("GET", path(GREETINGS, namespace, name))
    set_status(greeting, "done")
    if BUG == "write-loop":
        threading.Timer(0.05, work.put, [((namespace, name), False)]).start()


for watched in (MAPS, SECRETS, GREETINGS):
    watch(watched)
while True:
    item = work.get()
    try:
        reconcile(*item[0], item[1])
    except ApiError as error:
        print(f"retrying {item[0]}: {error}", flush=True)
        threading.Timer(0.02, work.put, [item]).start()
