package shop;

import java.util.UUID;
import org.springframework.stereotype.Component;

@Component
class Mailer {
    void confirm(UUID number) {
        IO.println("Thank you for order " + number);
    }
}
