import { Body, Controller, Inject, Param, ParseIntPipe, Post } from '@nestjs/common';
import { BookingsService, type Hours } from './bookings.service.ts';

@Controller('rooms/:room/bookings')
export class BookingsController {
  // tsx emits no type metadata, so the provider is named.
  constructor(@Inject(BookingsService) private readonly bookings: BookingsService) {}

  @Post()
  book(@Param('room', ParseIntPipe) room: number, @Body() hours: Hours) {
    return this.bookings.book(room, hours);
  }
}
