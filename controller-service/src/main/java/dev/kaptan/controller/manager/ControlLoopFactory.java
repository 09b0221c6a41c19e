package dev.kaptan.controller.manager;

import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;

import java.util.List;

/** Creates new controllers for each leadership term. */
@FunctionalInterface
public interface ControlLoopFactory {
    /** Creates all controllers without starting them. */
    List<ControlLoop> create(ManagerContext context);
}
