from payments import pay_blindly, pay_once


def test_blind():
    pay_blindly("ann", 30)


def test_fixed():
    pay_once("ann", 30)
