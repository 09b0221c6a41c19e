package dev.kaptan.rehearsal.judge;

import java.util.List;
import java.util.regex.Pattern;

/** What people do about a problem, by the message that describes it. */
final class Advice {

    private record Entry(Pattern message, String text) {
        Entry(String regex, String text) {
            this(Pattern.compile(regex, Pattern.DOTALL), text);
        }
    }

    private static final List<Entry> REJECTIONS =
            List.of(
                    new Entry(
                            "^Secret/sh\\.helm\\.release.*Too long|entity too large",
                            "Helm stores the whole chart and its output in one Secret of at most 1"
                                + " MiB. Leave files out with .helmignore, or move large objects to"
                                + " a chart of their own."),
                    new Entry(
                            "^Release/.*(execution error|values don't meet)",
                            "Go on accepting the old values, or name the change in the upgrade"
                                    + " notes."),
                    new Entry(
                            "conflicts? with",
                            "Another field manager owns the field. Leave it out of the manifest, or"
                                    + " upgrade with --force-conflicts."),
                    new Entry(
                            "no matches for kind",
                            "Install the CRD before the upgrade, or use an API version that this"
                                    + " release serves. If your cluster has the CRD, add it with"
                                    + " --setup."),
                    new Entry(
                            "cannot be imported",
                            "Give the object Helm's ownership label and annotations before the"
                                    + " upgrade, or upgrade with --take-ownership."),
                    new Entry(
                            "field not declared in schema|unknown field",
                            "Correct the field. If only the new CRD has it, apply that CRD before"
                                    + " the upgrade: Helm does not upgrade crds/."),
                    new Entry(
                            "duplicate entries|Duplicate value",
                            "List each name once. Server-side apply refuses duplicates."),
                    new Entry(
                            "rollingUpdate.*Recreate",
                            "The server keeps the rollingUpdate that it has defaulted. Patch the"
                                    + " strategy once before the upgrade, or upgrade with"
                                    + " --server-side=false."),
                    new Entry(
                            "^Job/.*immutable",
                            "Make the Job a hook, or put the version into its name."),
                    new Entry(
                            "^(Deployment|DaemonSet|StatefulSet)/.*(immutable|updates to"
                                    + " statefulset spec)",
                            "Keep the old value. Otherwise, users must delete the object before the"
                                    + " upgrade; --cascade=orphan keeps its Pods running."),
                    new Entry(
                            "^PersistentVolumeClaim/",
                            "Keep the old value, or copy the data to a new claim."),
                    new Entry(
                            "immutable|cannot change|may not change",
                            "Keep the old value, give the object a new name, or have users delete"
                                    + " it before the upgrade."),
                    new Entry(
                            "exceeded quota",
                            "Raise the quota before the upgrade, or request less."));

    private static final List<Entry> ROLLOUTS =
            List.of(
                    new Entry(
                            "^hook.*(not found|couldn't find key)",
                            "A pre-upgrade hook runs before the chart's other objects exist. Make"
                                    + " what it needs a hook with a lower weight, or run it"
                                    + " post-upgrade."),
                    new Entry(
                            "couldn't find key|non-existent (secret|config) key",
                            "Keep the key, or change the reference together with it."),
                    new Entry(
                            "not found",
                            "Add the object to the manifests, or mark the reference as optional. If"
                                    + " your cluster has it, add it with --setup."),
                    new Entry(
                            "anti-affinity|free ports|ReadWriteOncePod",
                            "A new Pod cannot start beside an old one. Set maxSurge: 0 and"
                                + " maxUnavailable: 1. If your cluster has spare nodes, rehearse"
                                + " with --nodes."),
                    new Entry(
                            "cannot be pulled",
                            "Correct the image's name or its pull Secret, or push the image"
                                    + " first."),
                    new Entry(
                            "exceeds its memory",
                            "Raise the limit, or lower what the application takes."),
                    new Entry(
                            "exits with code|does not become ready",
                            "Correct what the output names. If it only needs more time, raise"
                                    + " --timeout."),
                    new Entry(
                            "memory limit",
                            "Check the unit: 128m is a fraction of a byte, and 128Mi is 128"
                                    + " mebibytes."),
                    new Entry(
                            "names the port",
                            "Use the container's name for that port, or its number."),
                    new Entry(
                            "violates PodSecurity",
                            "Give every container, also init containers, the securityContext that"
                                    + " the namespace enforces."),
                    new Entry(
                            "quota",
                            "Leave room in the quota for the additional Pods of a rollout, or set"
                                    + " maxSurge: 0."),
                    new Entry(
                            "cannot be scheduled",
                            "Change what the Pod asks for, or describe your nodes with --setup."));

    private Advice() {}

    static String forRejection(ObjectRef object, String message) {
        return find(REJECTIONS, object + " " + message, "Correct what the message names.");
    }

    static String forRollout(boolean hook, List<String> causes) {
        return find(
                ROLLOUTS,
                (hook ? "hook " : "") + String.join("\n", causes),
                "Correct the Pod template.");
    }

    private static String find(List<Entry> entries, String message, String otherwise) {
        return entries.stream()
                .filter(each -> each.message.matcher(message).find())
                .map(Entry::text)
                .findFirst()
                .orElse(otherwise);
    }
}
