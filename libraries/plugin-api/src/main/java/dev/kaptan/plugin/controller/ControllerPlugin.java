package dev.kaptan.plugin.controller;

import dev.kaptan.plugin.Plugin;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * A controller that the controller manager runs while it is the leader.
 *
 * <p>As upstream's controllers do, it authenticates as the ServiceAccount {@code kube-system/NAME}.
 * An API server that has this plugin binds that account to the ClusterRole {@code
 * system:controller:NAME}, which it creates from {@link #rules}.
 *
 * <pre>{@code
 * public class WidgetController implements ControllerPlugin {
 *     public List<PolicyRule> rules() {
 *         return List.of(PolicyRule.allVerbs("example.com", "widgets", "widgets/status"));
 *     }
 *
 *     public ControlLoop create(ControllerContext context) {
 *         Lister<Widget> widgets = context.lister(Widget.class);
 *         return context.controllerFor(Widget.class, key -> {
 *             Widget widget = widgets.get(key);
 *             if (widget != null && widget.getStatus() == null) {
 *                 context.client().resource(widget).editStatus(Widget::markReady);
 *             }
 *             return ReconcileResult.done();
 *         });
 *     }
 * }
 * }</pre>
 */
public interface ControllerPlugin extends Plugin {

    /**
     * Creates the controller for one leadership term. It is started once the informers that it
     * requested have synced, and closed when the term ends. If this call or the start throws or
     * times out, both are retried with backoff.
     */
    ControlLoop create(ControllerContext context);

    /**
     * Returns the permissions of {@link ControllerContext#client}. Listers and Events need none.
     * The default is no permissions.
     */
    default List<PolicyRule> rules() {
        return List.of();
    }

    /**
     * Returns the name of the controller and its ServiceAccount, which must be a DNS label. The
     * default is derived from the class name: {@code widget-controller} for {@code
     * WidgetController}.
     */
    @Override
    default String name() {
        return Plugin.super
                .name()
                .replaceAll("(?<=[a-z0-9])(?=[A-Z])|[^A-Za-z0-9]+", "-")
                .toLowerCase(Locale.ROOT);
    }

    /** Returns how long one reconciliation or other call may take. The default is 5 minutes. */
    @Override
    default Duration timeout() {
        return Duration.ofMinutes(5);
    }
}
