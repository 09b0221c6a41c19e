package dev.kaptan.cli.it;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.awaitility.core.ConditionTimeoutException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A simulated host without Docker, on which a new account has a built checkout. A registry on its
 * loopback serves {@link #IMAGE}, and {@link #NEIGHBOR} is another host with a web server.
 */
final class RestrictedHost implements AutoCloseable {
    static final String IMAGE = "localhost:5000/busybox:1.oci";
    static final String NEIGHBOR = "192.168.77.2";

    /** What the account may do. Each constant has the commands that take the rest away. */
    enum Privileges {
        SUBORDINATE_IDS(""),
        SINGLE_ID(": >/etc/subuid"),
        WITHOUT_NFTABLES(
                """
                printf '#!/bin/sh\\necho Error: Operation not supported; exit 1\\n' >$scratch/unsupported
                chmod +x $scratch/unsupported
                for each in nft iptables; do mount --bind $scratch/unsupported "$(command -v $each)"; done
                """),
        WITHOUT_BRIDGE_RULES(
                """
                cp "$(command -v nft)" $scratch/nft
                cat >$scratch/limited <<END
                #!/bin/sh
                [ "\\$1" = -f ] || exec $scratch/nft "\\$@"
                script=\\$(cat)
                case \\$script in *"table bridge "*) echo Error: Operation not supported; exit 1; esac
                printf '%s\\n' "\\$script" | $scratch/nft "\\$@"
                END
                chmod +x $scratch/limited
                mount --bind $scratch/limited "$(command -v nft)"
                """),
        ROOT_WITHOUT_CGROUPS(
                "for each in $(findmnt -nl -t cgroup,cgroup2 -o TARGET); do mount -o"
                        + " remount,bind,ro $each; done");

        private final String restriction;

        Privileges(String restriction) {
            this.restriction = restriction;
        }
    }

    private static final int UID = 54_321;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Path TOOLS = Path.of(ExternalCommand.TOOLS);

    /** The account exists only in this host's copies of the files. */
    private static final String SET_UP =
            """
            scratch=%s uid=%d
            chmod 755 $scratch
            for name in passwd group subuid subgid; do cp /etc/$name $scratch/ && mount --bind $scratch/$name /etc/$name; done
            echo "ada:x:$uid:$uid::$scratch/ada:/bin/sh" >>/etc/passwd
            echo "ada:x:$uid:" >>/etc/group
            echo ada:3000000:65536 | tee /etc/subuid >/etc/subgid
            mount -t tmpfs -o mode=755,X-mount.mkdir tmpfs /dev/net
            mknod -m 666 /dev/net/tun c 10 200
            [ ! -S /run/docker.sock ] || mount --bind /dev/null /run/docker.sock
            install -d -m 700 -o $uid -g $uid $scratch/ada
            cp kaptan README.md $scratch/ada/
            cp -rT %s /var/lib/build && chmod -R a+rX /var/lib/build $scratch/ada/*

            mkdir -p $scratch/image $scratch/web/v2/busybox/blobs $scratch/web/v2/busybox/manifests
            tar -xf %s -C $scratch/image
            chmod a+r $scratch/busybox.tar
            cd $scratch/web/v2/busybox
            blob() {
                digest=sha256:$(sha256sum <$1 | cut -c-64) && cp $1 blobs/$digest && cp $1 manifests/$digest
                echo "{\\"mediaType\\":\\"application/vnd.oci.image.$2\\",\\"digest\\":\\"$digest\\",\\"size\\":$(wc -c <$1)}"
            }
            part() { echo $scratch/image/$(jq -r ".[0].$1" $scratch/image/manifest.json); }
            echo "{\\"schemaVersion\\":2,\\"config\\":$(blob $(part Config) config.v1+json),\\"layers\\":[$(blob $(part 'Layers[0]') layer.v1.tar)]}" >manifests/1.oci
            blob manifests/1.oci manifest.v1+json
            echo .oci:application/vnd.oci.image.manifest.v1+json >$scratch/httpd.conf
            echo reached >$scratch/web/index.html
            """;

    private final Path home;
    private final int uid;
    private final SimulatedHost host;
    private final SimulatedHost neighbor;
    private final List<ExternalCommand.BackgroundProcess> servers;

    RestrictedHost(Path scratch, Privileges privileges) {
        home = scratch.resolve("ada");
        uid = privileges == Privileges.ROOT_WITHOUT_CGROUPS ? 0 : UID;
        host = new SimulatedHost("laptop", "192.168.77.1", home.resolve(".kaptan"));
        neighbor = new SimulatedHost("neighbor", NEIGHBOR, scratch.resolve("unused"));
        host.wireTo(neighbor);
        host.shell(
                SET_UP.formatted(
                                scratch,
                                uid,
                                LaunchedCluster.DIST,
                                SimulatedHost.saveBusybox(scratch))
                        + privileges.restriction);
        var httpd = "exec busybox httpd -f -c %1$s/httpd.conf -h %1$s/web -p ".formatted(scratch);
        servers =
                List.of(
                        host.startShell(httpd + "127.0.0.1:5000"),
                        neighbor.startShell(httpd + "80"));
    }

    static boolean isSupported() {
        return SimulatedHost.isSupported()
                && Files.isExecutable(TOOLS.resolve("pasta"))
                && Files.isExecutable(Path.of("/usr/bin/newuidmap"));
    }

    /** Replaces Debian 12's pasta with the newest that Debian has. Call it before the start. */
    void useCurrentPasta() {
        host.shell(
                "for each in %s/pasta*; do mount --bind %s $each; done"
                        .formatted(TOOLS, TOOLS.resolveSibling("engines/podman/pasta")));
    }

    SimulatedHost neighbor() {
        return neighbor;
    }

    /** Runs a script in the account's checkout, with a new login's variables. */
    ExternalCommand.Result tryShell(String script) {
        return host.run(login(script));
    }

    ExternalCommand.BackgroundProcess startShell(String script) {
        return host.command(login(script)).start();
    }

    private List<String> login(String script) {
        return List.of(
                "setpriv",
                "--reuid=" + uid,
                "--regid=" + uid,
                "--clear-groups",
                "env",
                "-i",
                "-C",
                home.toString(),
                ExternalCommand.RUN_MARKER,
                "HOME=" + home,
                "KUBECONFIG=" + home.resolve(".kaptan/kubeconfig"),
                "PATH=/usr/local/bin:/usr/bin:/bin:" + TOOLS,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "KAPTAN_DIST=/var/lib/build",
                "KAPTAN_NO_AOT=yes",
                "KAPTAN_TIERED=1",
                "bash",
                "-euo",
                "pipefail",
                "-c",
                script);
    }

    String shell(String script) {
        return tryShell(script).orThrow();
    }

    /** Repeats a script until it prints a text. */
    void await(String script, String text) {
        try {
            TestCluster.eventually(
                    script, TIMEOUT, () -> tryShell(script).all(), output -> output.contains(text));
        } catch (ConditionTimeoutException e) {
            var state =
                    "kubectl get pods,services -A; kubectl events | tail; tail .kaptan/logs/*.log";
            throw new AssertionError(e.getMessage() + "\n" + tryShell("set +e; " + state).all(), e);
        }
    }

    /** Returns the host, whose commands run as root. */
    SimulatedHost asRoot() {
        return host;
    }

    /** Returns what names the checkout or belongs to the account, outside its home directory. */
    String leftovers() {
        return host.shell(
                "ps -eo stat=,uid=,args= | awk '!/^Z|awk/ && ($2 == %d || $2 >= 3000000 || /%s/)'; ip -o link | grep kaptan || true"
                        .formatted(UID, home.getParent().getFileName() + "\\/ada"));
    }

    @Override
    public void close() {
        try {
            tryShell("./kaptan reset");
        } finally {
            servers.forEach(ExternalCommand.BackgroundProcess::close);
            host.destroy();
            neighbor.destroy();
        }
    }
}
