package dev.kaptan.rehearsal.tool;

import dev.kaptan.helpers.UserException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * How Helm and kubectl are called.
 *
 * @param helm the name or path of the program
 * @param values files for Helm's {@code --values}
 * @param assignments arguments of Helm's {@code --set}
 * @param options further ones of {@code helm upgrade}, or of {@code kubectl apply} if no version is
 *     a chart
 */
public record ToolSettings(
        String helm,
        String kubectl,
        String release,
        String namespace,
        List<Path> values,
        List<String> assignments,
        List<String> options) {

    /** These lead to another cluster, write to the chart, or make the rehearsal pointless. */
    private static final Pattern REFUSED =
            Pattern.compile(
                    "--(kubeconfig|kube[-_][a-z_-]+|kuberc|context|cluster|server|user|token|namespace|dry[-_]run|dependency[-_]update|help)(=.*)?|-[Ri]*[snh].*",
                    Pattern.DOTALL);

    /**
     * @throws UserException if a name is invalid, or an option would leave the rehearsal
     */
    public ToolSettings {
        values = List.copyOf(values);
        assignments = List.copyOf(assignments);
        options = List.copyOf(options);
        if (!namespace.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")) {
            throw new UserException("'%s' is not the name of a namespace".formatted(namespace));
        }
        if (!release.matches("[a-z0-9][-a-z0-9.]*")) {
            throw new UserException("'%s' is not the name of a release".formatted(release));
        }
        for (var option : options) {
            if (REFUSED.matcher(option).matches()) {
                throw new UserException(
                        "%s cannot be passed on: a rehearsal chooses the cluster and the namespace, installs for real, and changes no chart"
                                .formatted(option.replaceFirst("(?s)=.*", "")));
            }
        }
    }

    /** Returns whether the tool waits for the workloads to be ready. */
    public boolean waits() {
        return options.stream()
                .anyMatch(each ->
                        each.matches(
                                "--(wait|atomic|rollback-on-failure)(=(?!false|hookOnly).*)?"));
    }

    /** Returns the options that {@code helm template} needs to render the same. */
    List<String> renderingOptions() {
        var kept = new ArrayList<String>();
        for (int i = 0; i < options.size(); i++) {
            if (options.get(i).matches("(?s)(--set[a-z-]*|--values|-f)=.*")) {
                kept.add(options.get(i));
            } else if (options.get(i).matches("--set[a-z-]*|--values|-f")
                    && i + 1 < options.size()) {
                kept.addAll(options.subList(i, i + 2));
            }
        }
        return kept;
    }
}
