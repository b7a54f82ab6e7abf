package io.biplane.kvserver.change;

import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.Measurement;

/**
 * A replica writes records of its range.
 *
 * @param format their {@link io.biplane.base.codec.RecordFormat}
 */
public record RecordsWritten(int format) implements Measurement {
    /**
     * Tells whoever measures of a record that is to be written, by the form that it begins with.
     */
    public static void tell(HostServices services, byte[] record) {
        if (services.isMeasuring()) {
            services.measured(new RecordsWritten(record[0]));
        }
    }
}
