package dev.kaptan.scheduler.framework;

import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.ReservePlugin;

import java.util.List;

/** The added plugins that a profile calls once it has chosen a Node, each list in order. */
public record BindingPlugins(
        List<? extends ReservePlugin> reserve,
        List<GuardedPlugin> permit,
        List<? extends BindPlugin> bind) {

    public static final BindingPlugins NONE = new BindingPlugins(List.of(), List.of(), List.of());
}
