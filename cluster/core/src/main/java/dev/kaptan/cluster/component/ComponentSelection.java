package dev.kaptan.cluster.component;

import dev.kaptan.controller.ControllerManager;
import dev.kaptan.helpers.UserException;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.controller.ControllerPlugin;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which components, controllers and plugins of a cluster run. A controller runs only if the
 * controller manager does.
 *
 * @param only the components and controllers that run; null for all. {@code controller-manager}
 *     stands for all controllers
 * @param disabled what does not run, even if {@code only} names it
 * @param plugins the added plugins, including disabled ones
 */
public record ComponentSelection(
        @Nullable Set<String> only, Set<String> disabled, Plugins plugins) {

    private static final List<String> COMPONENTS =
            List.of(
                    ControllerManagerComponent.NAME,
                    SchedulerComponent.NAME,
                    SimulatedNodesComponent.NAME);

    /**
     * @throws UserException if a name is not that of a component, controller or plugin
     */
    public ComponentSelection {
        disabled = Set.copyOf(disabled);
        requireKnown(disabled, plugins);
        requireKnown(only == null ? Set.of() : only, plugins);
    }

    private static void requireKnown(Set<String> names, Plugins plugins) {
        for (var name : names) {
            if (!COMPONENTS.contains(name)
                    && !ControllerManager.controllerNames().contains(name)
                    && plugins.all().stream().noneMatch(plugin -> plugin.name().equals(name))) {
                var known = new ArrayList<>(COMPONENTS);
                plugins.all().forEach(plugin -> known.add(plugin.name()));
                known.addAll(ControllerManager.controllerNames());
                throw new UserException(
                        "there is no component '%s'; the components are %s"
                                .formatted(name, String.join(", ", known)));
            }
        }
    }

    /** Returns whether a component or a built-in controller runs. */
    public boolean runs(String name) {
        if (COMPONENTS.contains(name)) {
            return !disabled.contains(name) && (only == null || only.contains(name));
        }
        return !disabled.contains(name)
                && !disabled.contains(ControllerManagerComponent.NAME)
                && (only == null
                        || only.contains(name)
                        || only.contains(ControllerManagerComponent.NAME));
    }

    /** Returns the plugins that are not disabled. They need not be named in {@link #only}. */
    public Plugins enabledPlugins() {
        return Plugins.of(
                plugins.all().stream().filter(each -> !disabled.contains(each.name())).toList());
    }

    /** Returns the built-in controllers that do not run. */
    Set<String> disabledControllers() {
        return ControllerManager.controllerNames().stream()
                .filter(name -> !runs(name))
                .collect(Collectors.toSet());
    }

    /** Returns whether the controller manager has any controller to run. */
    public boolean needsControllerManager() {
        return !disabled.contains(ControllerManagerComponent.NAME)
                && (only == null
                        || only.stream()
                                .anyMatch(name ->
                                        !name.equals(SchedulerComponent.NAME)
                                                && !name.equals(SimulatedNodesComponent.NAME))
                        || !enabledPlugins().ofType(ControllerPlugin.class).isEmpty());
    }
}
