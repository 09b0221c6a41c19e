package dev.kaptan.scheduler.device;

/** Identifies a device. Device names are unique within a pool, and pool names within a driver. */
record DeviceId(String driver, String pool, String device) {

    @Override
    public String toString() {
        return driver + "/" + pool + "/" + device;
    }
}
