package dev.kaptan.cel.device;

import dev.kaptan.cel.program.CelProgram;
import dev.kaptan.cel.program.CompileException;
import dev.kaptan.cel.program.ExpressionEnvironment;
import dev.kaptan.cel.value.CelException;
import dev.kaptan.cel.value.CostBudget;
import dev.kaptan.cel.value.CostExceededException;
import dev.kaptan.cel.value.TypeValue;

import java.util.Map;
import java.util.function.LongConsumer;

/** A compiled CEL expression over a {@code device}. Immutable and thread-safe. */
public final class DeviceSelector {

    /** Upstream's CELSelectorExpressionMaxCost. */
    private static final long MAX_COST = 1_000_000;

    private static final String VARIABLE = "device";

    private final CelProgram program;

    private DeviceSelector(CelProgram program) {
        this.program = program;
    }

    /** Thrown, with upstream's message, when a selector cannot be compiled or evaluated. */
    public static final class DeviceSelectorException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        DeviceSelectorException(String message) {
            super(message, null, false, false);
        }
    }

    /** Creates the CEL environment on first use, because it is expensive. */
    private static final class EnvironmentHolder {
        static final ExpressionEnvironment ENVIRONMENT =
                ExpressionEnvironment.withBindings(Map.of(VARIABLE, CelDeviceVariable.TYPE));
    }

    /**
     * Compiles an expression.
     *
     * @throws DeviceSelectorException if it is invalid or not boolean
     */
    public static DeviceSelector compile(String expression) {
        try {
            var program = EnvironmentHolder.ENVIRONMENT.compile(expression);
            var type = program.resultType();
            if (!type.equals("bool") && !type.equals("dyn")) {
                throw new DeviceSelectorException(
                        "must evaluate to bool or the unknown type, not " + type);
            }
            return new DeviceSelector(program);
        } catch (CompileException e) {
            throw new DeviceSelectorException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether the estimated cost exceeds upstream's limit for new objects. */
    public boolean exceedsCostLimit() {
        return Long.compareUnsigned(program.maxCost(), MAX_COST) > 0;
    }

    /**
     * Returns whether the expression selects the device.
     *
     * @param spent receives the evaluation cost, in upstream's units of about 50 ns
     * @throws DeviceSelectorException if evaluation fails
     */
    public boolean selects(CelDeviceVariable device, LongConsumer spent) {
        var budget = new CostBudget(MAX_COST);
        try {
            var response = program.evaluate(Map.of(VARIABLE, device), budget);
            if (response instanceof Boolean selected) {
                return selected;
            }
            throw new DeviceSelectorException(
                    "CEL result of type %s could not be converted to bool"
                            .formatted(TypeValue.nameOf(response)));
        } catch (CelException | CostExceededException e) {
            throw new DeviceSelectorException(withHint(String.valueOf(e.getMessage())));
        } finally {
            spent.accept(budget.cost());
        }
    }

    private static String withHint(String message) {
        return message.startsWith("no such key:")
                ? message
                        + ". consider using CEL optional chaining (.? followed by orValue()) or"
                        + " guarding the check with has() for optional fields"
                : message;
    }
}
