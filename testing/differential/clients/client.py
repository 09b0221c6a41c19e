"""Uses the corners of the official Python client."""
import datetime

from kubernetes import client, config, stream, watch

config.load_kube_config()
core = client.CoreV1Api()


def show(what, call):
    try:
        print(what, call())
    except client.ApiException as error:
        print(what, error.status)


def lease(microsecond):
    time = datetime.datetime(2020, 1, 2, 10, 0, 0, microsecond, datetime.UTC)
    body = client.V1Lease(metadata={"name": "python"}, spec=client.V1LeaseSpec(renew_time=time))
    return client.CoordinationV1Api().create_namespaced_lease("default", body, dry_run="All").spec.renew_time


def run(*command, data=""):
    session = stream.stream(client.CoreV1Api().connect_get_namespaced_pod_exec, "box", "default", command=list(command),
                            stdin=bool(data), stdout=True, stderr=True, _preload_content=False)
    if data:
        session.write_stdin(data)
    session.run_forever(60)
    code = session.returncode  # read_all discards it
    return session.read_all(), code


show("all namespaces", lambda: "box" in [pod.metadata.name for pod in core.list_namespaced_pod("").items])
show("a whole second", lambda: lease(0))
show("microseconds", lambda: lease(1))
show("patch", lambda: core.patch_namespaced_pod("box", "default", {"kind": "X", "spec": {"activeDeadlineSeconds": 9000.0}}, dry_run="All").spec.active_deadline_seconds)
show("log", lambda: core.read_namespaced_pod_log("box", "default", limit_bytes=3, follow=False))
show("log since 0", lambda: core.read_namespaced_pod_log("box", "default", since_seconds=0))
show("watch", lambda: [event["type"] for event in watch.Watch().stream(core.list_namespaced_pod, "default", timeout_seconds=1)][:1])
show("exec", lambda: run("sh", "-c", "head -c 2000000 | wc -c; exit 3", data="x" * 2000000))
print("python done")
