/** Machine code of `native.c`, written by `scripts/build-clock-code.ts`. */

/** An ELF file, deflated. */
export const nativeCode: string =
  'eNrtWF1sHNUVPvtnb9Iks6DQrBoVLDL5KSm7mSaG/BntEpucSBP+soa0QN3xemwvrHdXO3fTRIDYsLbk8TKtXyh5' +
  'KT8vSKgvFe1DBKIZYsfGSJWQH0CqGkilRllnE4EiZeW0ji+5s3ec2VE2oKqq+uAjrb49Z8459/zN1dz7Spf8iNfj' +
  'AZt88BAwruiv8zEufzu0pAIx2AmtEIM1sNrSDUBzwhWNCNwPs2sBgMqaOl+5uxHR04i2nfc77MDTiEHO+vkvzONw' +
  '4zZoRNvu0HnS95/YPXGe9LXA9ye7vE/y9ZrlF/Y0omepb/W1/bw+zp4wnVYH7+N1tOvZ6ugHFOuh2PpnN9z95O3i' +
  '3ueI3Ul3NpEfbiLf3ETuaSJ/tYn8eWvtVniLJ9BuP8gouVTPgEp6kr09qUx/9qbgiJIuqD2pDHlgh1vYmxpIZYj7' +
  'WW+hv1/NO7wk86pCGlzk1YGURtR8z1C2r5BWe45IDZr9hUySpLKZGy9WWz28VkcvrTlyyL3OOXHIfQ552CH3O+Rt' +
  'DrlzJrY45M45pe1/Ww9AN/59PYBwTwzoRsYPskdz5yildOMs41moc59Z/KeMZyHOmRZ/mvEstLk/WvwHjGchzb1t' +
  '8e8znoUyN04pRf1CRfYBxLu7pNkuyeySZuIJNDrW+QFOMq9SrVuaPYTHL436AISAdBn1aTSIOPoB9d3YVvSKEJBq' +
  'qJ+RZk+yRYWAZOLIZUsDBaygsfpLH8BU509HofgQEFEyx9a2YGl+FbkjNrbXg9SM7fyCVJFOVb8q/mub8LpZ9Uom' +
  'Hp9k6z3zXPzZ+HMTqC9Ks8W9PwQSQHq6enUp1JOsDqe81roTLIUZS345njigL3SzqE+wPcxIiGE0ZLENpzvFMCt5' +
  '5Z+LlKKRFg+j8azYJpmod4G8Jy2GtV1Y3o76RVm/UPntIqUjJtnMJIYsClx8oi4OYXm7NMNliUVKD9AzWDoTxNJE' +
  '8EDpemvhPbmcEI/K5WGxCABy+TVxlEVT7hQPYzkh5rBMxEEsvyT+SgiwGEOyfgH1qcoWFlu5Uwzh8UkWP69C/GnU' +
  'r8SfinfHE92HUP83y05gfjfL+rmx4PAMeax4LVro+mgPACyVCPWK5fZLIYCl+XlhZJ2HVaQj6WWmW9HQ5mV9A+ov' +
  'zlu9lPWtc1dZlNSs/gH1L9BYvZVpGoHdXhb7gzhSI/dKJpbmAyTUNbaKaXbulFsouVT1o/FoAEvTwernaOybl40/' +
  'i78T2JB0iuOycf831sqd4gnU/4r69NhBGJ4ha4vXdhNB3vWNFhgNIjWRnqmex13TWssURJGasv6P2JgUG66RO5jS' +
  'Kkvl49hojlYvTDnyPMmyXkqzsAnLPlbfcdT3yPrXsv7CPAtj1FITAqy8o6j70DjoKb58QzKSZC/D8UlW0Xq947+M' +
  '90xg6VK4SzLRWP3mdUpx+jS13hkiBmVDFoNotP/EA1B5d6HesSCWJsMT8YRUq3eodCkklwfCWH46xEYvGHtYANR3' +
  'iFINhb94h02yBl+orUR6Gg3S8ln14ke/d7ZOmkW9ckoZUn7O5qP9UyvByimhnoF+vrJ/gdJhs/AjqXazDBssra9R' +
  'vyIEqmdZFYwXw2iQiVDlQ5aC0fEbNv/vLVDK5vadBUs2xmSvL1DqdLWXvVyvWP6usLJOhlhlJqK5fDYZ1dR0f1Qj' +
  'CilosDKRV5Jq/vFU3+4VEO1NZXZHC1qe/bG4qDYIj8cT2AHaMY2oQ/uUdBr6tNz9v1ZSJJUZgKSSyWRJm3pUTRaI' +
  '2gYr63toG98z9z/aDR7wmH7HHu118cu0TMu0TMv0/0n2N/EnfMO+ukizSwcgx7dxhfP2N/EWzq/k/Bscf2B/dzvO' +
  'VJb9PeB0C+Mc18LN721G6zgWff+b/JfOxy7axAvzAMdHOD7FsZ/jEbuAEW1QI3mi9EJkIFOIDCraIET6jmW0Y0N1' +
  'JHmI5NW0EsmlCUSIepRAJJ/tU4gCEXWwpz+vDKkQyWSJajnI5bM5NU+OWcbKUCoJkYEssYz/GyTw3npd/bdxh6t/' +
  'Qde8sD7XKM0uncG8jSg2sbfpLu7D65onG03Heh6HvT1XP3ad1+35tPGNW5yXnbSR+37YNW82jjviX3WL9e9z3g2w' +
  '86e/EXNN7jFsjLrs7XslG7f7bx9/O5f9jPN/CjZiX5P8bezg/+36ue9v3OTu337XGbzZ/U8z+1/w3H2u99C+37ED' +
  '9bvs7foluYp7f6kI/H6syfpBh/tbbTHb+ALp75ifbwESOqx0';
