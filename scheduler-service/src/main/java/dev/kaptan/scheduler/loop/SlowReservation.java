package dev.kaptan.scheduler.loop;

import dev.kaptan.plugin.scheduler.ReservePlugin.Reservation;

/** A reservation whose {@link #preBind} may have to wait for another component. */
public interface SlowReservation extends Reservation {

    boolean willWait();
}
